// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import sandstore.node.placement.PlacementCandidate;
import sandstore.node.placement.PlacementGroup;
import sandstore.node.placement.PlacementPolicy;
import sandstore.proto.ChunkRef;
import sandstore.proto.CommitFile;
import sandstore.proto.OpenSession;
import sandstore.proto.Operation;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.PlacementName;

/**
 * Measures the heap of a million chunks of 6+3, and the time to count those that lack a fragment.
 * The argument is the number of nodes, 9 to 15. The default placement chooses them. After {@code
 * mvn test}, run it in {@code cluster/store/node/target}:
 *
 * <pre>
 * java -XX:+UseSerialGC -Xmx512m -cp "test-classes:classes:$(cat libraries.txt)" \
 *     sandstore.node.metadata.CodedWeight 9
 * </pre>
 */
final class CodedWeight {
  private static final int FILES = 7813;
  private static final int CHUNKS = 128;
  private static final int CHUNK_BYTES = 8 << 20;
  private static final int QUESTIONS = 101;

  private CodedWeight() {}

  public static void main(String[] args) {
    List<NodeId> nodes = new ArrayList<>();
    for (int n = 1; n <= Integer.parseInt(args[0]); n++) {
      nodes.add(NodeId.of(n));
    }
    Random random = new Random(1);
    Operation session =
        Operation.newBuilder().setOpenSession(OpenSession.newBuilder().setClient("weight")).build();
    Namespace namespace = Namespace.EMPTY.apply(session, 1).next();
    long before = used();
    for (int i = 1; i <= FILES; i++) {
      Operation commit =
          Operation.newBuilder()
              .setSession(1)
              .setSequence(i)
              .setAcknowledgedBelow(i)
              .setCommitFile(file(i, nodes, random))
              .build();
      Namespace.Step step = namespace.apply(commit, i + 1);
      if (step.result().hasFailure()) {
        throw new IllegalStateException(step.result().getFailure().getMessage());
      }
      namespace = step.next();
    }
    long heap = used() - before;
    Set<NodeId> alive = Set.copyOf(nodes.subList(1, nodes.size()));
    long[] nanos = new long[QUESTIONS];
    long lacking = 0;
    for (int i = 0; i < QUESTIONS; i++) {
      long start = System.nanoTime();
      lacking =
          namespace
              .replicaCounts()
              .chunks(list -> list.count(alive::contains) < list.redundancy().nodes(3));
      nanos[i] = System.nanoTime() - start;
    }
    Arrays.sort(nanos);
    System.out.printf(
        Locale.ROOT,
        "%d chunks on %d nodes: %.0f MB; counted %d that lack a fragment in %.3f ms%n",
        namespace.chunks(),
        nodes.size(),
        heap / 1e6,
        lacking,
        nanos[QUESTIONS / 2] / 1e6);
  }

  private static CommitFile file(int number, List<NodeId> nodes, Random random) {
    CommitFile.Builder file =
        CommitFile.newBuilder()
            .setPath("/file-" + number)
            .setLength((long) CHUNKS * CHUNK_BYTES)
            .setChunkSize(CHUNK_BYTES);
    PlacementPolicy placement = PlacementPolicy.named(PlacementName.DEFAULT);
    List<PlacementCandidate> members =
        nodes.stream().map(n -> new PlacementCandidate(n, "", true, Long.MAX_VALUE)).toList();
    String upload = String.format(Locale.ROOT, "%016x", random.nextLong());
    for (int index = 0; index < CHUNKS; index++) {
      PlacementGroup group = PlacementGroup.of(upload, index);
      List<NodeId> chosen =
          group.byFragment(
              placement.choose(group.request(9, List.of(), members, Set.of())).nodes(),
              NodeId::name,
              Set.of());
      file.addChunks(
          ChunkRef.newBuilder()
              .setId(new ChunkKey(upload, index, 0).toProto())
              .setLength(CHUNK_BYTES)
              .setCrc32C(random.nextInt())
              .setData(6)
              .setParity(3)
              .addAllReplicas(chosen.stream().map(NodeId::name).toList()));
    }
    return file.build();
  }

  /** The live heap. The serial collector removes all dead objects only at each fourth run. */
  private static long used() {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      System.gc();
      least =
          Math.min(least, Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    }
    return least;
  }
}
