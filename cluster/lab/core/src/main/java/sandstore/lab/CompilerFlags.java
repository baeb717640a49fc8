package sandstore.lab;

import java.util.ArrayList;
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
  BOTH(List.of("-XX:TieredStopAtLevel=4", "-Xmn64m"));

  /** From this size on, the processors limit the start, and a quarter of it would be compiling. */
  private static final int MANY_NODES = 10;

  private final List<String> flags;

  CompilerFlags(List<String> flags) {
    this.flags = flags;
  }

  /**
   * Returns the lab's flags with these. If two flags conflict, the JVM uses the later one.
   *
   * @param nodes the size of the cluster. Many nodes compile a method only after four times the
   *     usual calls, unless the lab's flags say otherwise
   */
  List<String> addTo(List<String> labFlags, int nodes) {
    List<String> all = new ArrayList<>();
    if (this == DEFAULT && nodes >= MANY_NODES) {
      all.add("-XX:CompileThresholdScaling=4");
    }
    all.addAll(labFlags);
    all.addAll(flags);
    return all;
  }
}
