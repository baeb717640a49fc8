// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import java.nio.ByteBuffer;
import java.util.List;
import sandstore.node.chunk.ChunkOrigin;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.chunk.ChunkWriter;
import sandstore.proto.ChunkRef;
import sandstore.proto.CopyReason;
import sandstore.proto.Failure;
import sandstore.proto.FetchResponse;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.Redundancy;

/**
 * Brings one fragment to this node. It copies the fragment if its old node still has it, as in a
 * drain. Otherwise it reads k other fragments, so a repaired byte costs k bytes on the network.
 */
record FragmentFetcher(NodeId self, ChunkStore store, Channels channels, CopyReason reason) {
  private static final int STEP_BYTES = 256 << 10;

  /** As {@link ReplicaFetcher#fetch}. The sources are nodes with any fragment of the chunk. */
  FetchResponse fetch(ChunkRef chunk, int fragment, List<NodeId> from, Runnable beforeFinish) {
    if (chunk.getData() < 2
        || fragment < 1
        || fragment > chunk.getReplicasCount()
        || chunk.getReplicasCount() != Redundancy.of(chunk).nodes(0)) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "the chunk has no fragment " + fragment);
    }
    ChunkKey key = ChunkKey.of(chunk.getId()).withFragment(fragment);
    NodeId listed = new NodeId(chunk.getReplicas(fragment - 1));
    FetchResponse.Builder response = FetchResponse.newBuilder();
    if (!hasSound(key, chunk)) {
      if (from.contains(listed) && copy(key, chunk, listed, beforeFinish)) {
        response.setFrom(listed.name()).setBytes(ChunkRefs.bytesOnNode(chunk));
      } else {
        var rebuilt =
            new FragmentRebuild(channels, chunk, fragment)
                .run(from, () -> new Writer(begin(key, chunk, ""), beforeFinish));
        response
            .setFrom(String.join(", ", rebuilt.from()))
            .setBytes(rebuilt.bytesRead())
            .setRebuilt(true);
      }
    }
    if (listed.equals(self)) {
      store.repaired(key, response.getFrom().isEmpty() ? self.name() : response.getFrom());
    } else {
      store.dropQuarantined(key, "there is a sound fragment");
    }
    return response.build();
  }

  private ChunkWriter begin(ChunkKey key, ChunkRef chunk, String from) {
    return store.begin(key, ChunkRefs.bytesOnNode(chunk), new ChunkOrigin(from, reason));
  }

  private boolean hasSound(ChunkKey key, ChunkRef chunk) {
    try {
      var unused = store.verifier().checkFragment(key, ChunkRefs.bytesOnNode(chunk));
      return true;
    } catch (DefiniteFailure e) {
      if (e.code() == Failure.Code.DISK_FAILED) {
        throw e;
      }
      return false;
    }
  }

  /** Returns false if the old node cannot send it. */
  private boolean copy(ChunkKey key, ChunkRef chunk, NodeId from, Runnable beforeFinish) {
    int length = ChunkRefs.bytesOnNode(chunk);
    ByteBuffer bytes = ByteBuffer.allocate(STEP_BYTES);
    try (Writer writer = new Writer(begin(key, chunk, from.name()), beforeFinish)) {
      try (FragmentStream source = new FragmentStream(channels, chunk, key.fragment())) {
        for (int at = 0; at < length; at += STEP_BYTES) {
          source.read(bytes.clear().limit(Math.min(STEP_BYTES, length - at)));
          writer.write(at, bytes);
        }
      } catch (StoreException e) {
        return false;
      }
      writer.finish();
      return true;
    }
  }

  private record Writer(ChunkWriter file, Runnable beforeFinish) implements FragmentRebuild.Target {
    @Override
    public void write(long offset, ByteBuffer bytes) {
      file.write(offset, bytes, Crc32c.of(bytes));
    }

    @Override
    public void finish() {
      beforeFinish.run();
      file.finish();
    }

    @Override
    public void close() {
      file.close();
    }
  }
}
