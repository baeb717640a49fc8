package sandstore.lab;

import java.util.List;

/** Selects the JIT compilers of a node. */
public enum CompilerFlags {
  /** Keeps the lab's settings, which suit nodes that start and die many times an hour. */
  DEFAULT(List.of()),

  /**
   * C1 and C2, the JVM's default, for nodes that are under load for hours. Three nodes on two
   * processors compile during two to three minutes of load. They are slower in that time, and two
   * to three times as fast afterwards. To measure it, run {@code up raft --lasting; bench creates
   * --threads 16 --warm-up 150s} with and without {@code --lasting}. Such nodes also get a larger
   * young generation.
   */
  BOTH(List.of("-XX:TieredStopAtLevel=4", "-XX:Tier3LoadFeedback=5", "-Xmn64m"));

  private final List<String> flags;

  CompilerFlags(List<String> flags) {
    this.flags = flags;
  }

  /** These must follow the default flags: if two flags conflict, the JVM uses the later one. */
  List<String> flags() {
    return flags;
  }
}
