// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A cluster, and a sequence of faults and operator commands for it. The lab may refuse a step.
 *
 * @param setUp starts the cluster, and creates the folder {@code /data}
 */
record AdvicePlan(String setUp, List<Step> steps) {
  private static final List<Layout> LAYOUTS =
      List.of(
          new Layout("raft", 3, ""),
          new Layout("replicated", 3, ""),
          new Layout("raft --nodes 5 --replicas 2", 5, ""),
          new Layout("basic", 1, ""),
          new Layout("raft --sites 2+1+1 --witness site3 --rtt 4ms", 4, ""),
          new Layout("raft --nodes 4", 4, "--code 2+1"),
          new Layout("replicated --nodes 2", 2, ""));

  /** A and B stand for two different nodes. */
  private static final List<String> EVERYWHERE =
      List.of(
          "kill A",
          "stop A",
          "restart A",
          "kill A; wipe A",
          "corrupt A log; restart A",
          "stop A; corrupt A log",
          "corrupt A /data/0; scrub now",
          "disk A fsync",
          "disk A full",
          "disk A fail",
          "disk A fail; scrub now",
          "disk A slow 5ms",
          "cut client <-> A",
          "hold WriteChunk",
          "heal",
          "undo",
          "down; up");

  private static final List<String> WITH_PEERS =
      List.of(
          "kill A,B",
          "isolate A",
          "cut A -> B",
          "cut A <-> B",
          "slow A <-> B 20ms",
          "disk A,B fsync",
          "drain A",
          "drain A --force; drain B --force",
          "corrupt A log; corrupt B log; restart A,B",
          "rebalance now",
          "kill A; wipe A; start A");

  private static final List<String> IN_RAFT =
      List.of(
          "member add",
          "member add",
          "member remove A",
          "member remove A --force",
          "transfer A",
          "stop A; corrupt A meta --how delete; start A",
          "kill A,B; wipe A,B");

  private static final List<String> WITH_SIGNALS = List.of("pause A", "pause A,B", "powerloss A");

  private record Layout(String options, int nodes, String policy) {}

  /**
   * One command line.
   *
   * @param interruptAt the number of the reply at which the user presses Ctrl-C; 0 for none
   */
  record Step(String line, int interruptAt) {
    /** The number of nodes on which the line itself may destroy chunks. */
    int destroyedCopies() {
      if (!line.matches(".*(wipe|corrupt \\w+ /|remove .* --force).*")) {
        return 0;
      }
      return line.contains(",") ? 2 : 1;
    }
  }

  /** The same seed gives the same plan. Only nodes that are processes can take signals. */
  static AdvicePlan of(int seed, boolean signals) {
    SplittableRandom random = new SplittableRandom(seed);
    Layout layout = LAYOUTS.get(seed % LAYOUTS.size());
    List<String> lines = new ArrayList<>(EVERYWHERE);
    if (layout.nodes() > 1) {
      lines.addAll(WITH_PEERS);
    }
    if (layout.options().startsWith("raft")) {
      lines.addAll(IN_RAFT);
    }
    List<Step> steps = new ArrayList<>();
    for (int left = random.nextInt(2, 6); left > 0; left--) {
      steps.add(step(lines, layout, random));
    }
    if (signals) {
      steps.add(random.nextInt(steps.size() + 1), step(WITH_SIGNALS, layout, random));
    }
    String policy = layout.policy().isEmpty() ? "" : "; policy /data " + layout.policy();
    return new AdvicePlan(
        "up " + layout.options() + "; repair --grace 2s; mkdir /data" + policy, steps);
  }

  private static Step step(List<String> lines, Layout layout, SplittableRandom random) {
    int first = random.nextInt(layout.nodes());
    int second = (first + 1 + random.nextInt(Math.max(1, layout.nodes() - 1))) % layout.nodes();
    String line =
        lines
            .get(random.nextInt(lines.size()))
            .replaceAll("\\bA\\b", "node" + (first + 1))
            .replaceAll("\\bB\\b", "node" + (second + 1));
    if (line.equals("member add") && layout.options().contains("--sites")) {
      line += " --site site2";
    }
    boolean interrupted = line.matches(".*(member|start).*") && random.nextBoolean();
    return new Step(line, interrupted ? random.nextInt(1, 5) : 0);
  }
}
