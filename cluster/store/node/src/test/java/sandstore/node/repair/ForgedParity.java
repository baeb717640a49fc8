// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import sandstore.node.chunk.ChunkOrigin;
import sandstore.node.chunk.ChunkWriter;
import sandstore.node.metadata.ChunkName;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.service.ChunkNodes;
import sandstore.proto.CopyReason;
import sandstore.wire.NodeId;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.erasure.ErasureCoder;

/** A parity that matches its own checksums and not the data must never become data. */
public final class ForgedParity {
  private static final Redundancy CODE = new Redundancy(2, 2);
  private static final int LENGTH = 1000;

  private ForgedParity() {}

  /** Fragment 1 is lost, and P is forged. Only 2 and Q give it back. */
  public static void isNotUsedForARepair() throws IOException {
    byte[] bytes = new byte[2 * LENGTH];
    new Random(1).nextBytes(bytes);
    List<ByteBuffer> fragments =
        List.of(
            ByteBuffer.wrap(bytes, 0, LENGTH),
            ByteBuffer.wrap(bytes, LENGTH, LENGTH),
            ByteBuffer.allocate(LENGTH),
            ByteBuffer.allocate(LENGTH));
    ErasureCoder.encoder(CODE).compute(fragments.subList(0, 2), fragments.subList(2, 4));
    fragments.get(2).array()[7] ^= 1;
    List<NodeId> all = RepairPlannerTest.nodes(1, 2, 3, 4);
    PlacedChunk chunk =
        new PlacedChunk(new ChunkName(1, 0, 0), bytes.length, Crc32c.of(bytes), CODE, all);
    Path home = Files.createTempDirectory("forged-parity");
    try (ChunkNodes nodes = new ChunkNodes(home, 4, List.of())) {
      for (int node = 2; node <= 4; node++) {
        try (ChunkWriter writer =
            nodes
                .store(node)
                .begin(chunk.keyOn(NodeId.of(node)), LENGTH, ChunkOrigin.written(NodeId.CLIENT))) {
          writer.write(0, fragments.get(node - 1), Crc32c.of(fragments.get(node - 1)));
          writer.finish();
        }
      }
      var unused =
          new FragmentFetcher(
                  all.get(0), nodes.store(1), nodes.client(), CopyReason.getDefaultInstance())
              .fetch(chunk.toProto(), 1, all.subList(1, 4), () -> {});
      if (nodes.store(1).verifier().checkFragment(chunk.keyOn(all.get(0)), LENGTH)
          != Crc32c.of(fragments.get(0))) {
        throw new AssertionError("repair computed wrong data from a forged parity, and stored it");
      }
    } finally {
      MoreFiles.deleteRecursively(home, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
