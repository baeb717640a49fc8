package sandstore.lab.bench;

import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.wire.text.English;

/** Describes the guarantee behind an answer. A figure means little without it. */
final class WriteGuarantee {
  private WriteGuarantee() {}

  static String of(BenchmarkLoad.Work work, ClusterSpec spec) {
    String nodes = English.count(spec.replicas(), "node");
    String metadata = "metadata fsynced on " + metadata(spec);
    String write =
        "each chunk fsynced with its CRC32C on %s (acknowledged with %s or more), %s"
            .formatted(nodes, spec.minReplicas(), metadata);
    String read =
        switch (spec.topology()) {
          case RAFT -> "linearizable (ReadIndex)";
          case BASIC -> "from the one node";
          case REPLICATED -> "from any node that believes it is the primary";
        };
    return switch (work) {
      case PUTS -> write;
      case CREATES -> metadata;
      case GETS -> "manifest " + read + ", CRC32C of each frame and chunk verified";
      case STATS -> read;
      case MIXED -> "writes: " + write + "; reads: " + read + ", verified";
    };
  }

  private static String metadata(ClusterSpec spec) {
    return switch (spec.topology()) {
      case RAFT -> spec.quorum() + " of " + spec.voters().size() + " voters";
      case BASIC -> "the one node";
      case REPLICATED -> "every node that is believed alive";
    };
  }
}
