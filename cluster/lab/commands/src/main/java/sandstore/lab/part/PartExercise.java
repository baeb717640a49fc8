// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import java.util.List;
import sandstore.lab.chart.ChartUnit;
import sandstore.wire.part.PartKind;
import sandstore.wire.text.English;

/**
 * A part as an exercise.
 *
 * @param decides a few words for a list
 * @param contract the fields of its questions and answers
 * @param solution an example that reaches the goal
 * @param limits the goal, as limits for the medians of its score
 */
public record PartExercise(
    PartKind kind,
    String decides,
    String task,
    String contract,
    List<String> hints,
    PartExample solution,
    List<Limit> limits) {
  /**
   * The highest median of a measure that passes.
   *
   * @param relative whether the limit is a factor for the median of the built-in rule in the same
   *     run
   */
  record Limit(String measure, double most, boolean relative, ChartUnit unit) {
    Limit(String measure, double factor) {
      this(measure, factor, true, ChartUnit.NUMBER);
    }

    String describe() {
      return measure
          + " at most "
          + (relative
              ? ChartUnit.NUMBER.precise(most) + " times that of the built-in rule"
              : unit.precise(most));
    }
  }

  /** The exercise of this part. */
  public static PartExercise of(PartKind kind) {
    return switch (kind) {
      case PLACEMENT -> placement();
      case DETECTOR -> detector();
      case REPAIR_ORDER -> repairOrder();
      case BACKOFF -> backoff();
      case REPLICA_CHOICE -> replicaChoice();
    };
  }

  /** The limits in words. */
  public String goal() {
    return English.and(limits.stream().map(Limit::describe).toList()) + ".";
  }

  private static PartExercise placement() {
    return new PartExercise(
        PartKind.PLACEMENT,
        "the nodes for a chunk",
        "Choose the nodes for a chunk. Fill the nodes evenly, and let few chunks change their place when a node joins.",
        "Answer with \"nodes\": exactly \"copies\" different names of the question's \"nodes\". Each of those has a name, a zone and its number of chunks. The \"holders\" have a copy already.",
        List.of(
            "Compute the place from the name of the chunk, so that the same question gets the same answer. Python has hashlib; Java has PartRule.hash.",
            "With hash mod n, nearly each place changes with n. Give the nodes a hash too, so that a new one takes only from its neighbours.",
            "Put 200 points for each node on a ring of hashes. From the hash of the chunk, walk on until you have enough different nodes."),
        PartExample.RING,
        List.of(
            new Limit("moved", 45, false, ChartUnit.PERCENT),
            new Limit("fullest", 140, false, ChartUnit.PERCENT)));
  }

  private static PartExercise detector() {
    return new PartExercise(
        PartKind.DETECTOR,
        "when a silent node is suspected, and given up",
        "Say how long a peer may be silent. Notice a crash soon, but do not suspect a peer whose messages are only late.",
        "Answer with \"suspect_after_ms\", from 50 to 600000, and \"dead_after_ms\", which is no shorter. The \"gaps_ms\" are the last silences of the \"peer\" as the \"node\" has seen them, oldest first; at first there are none.",
        List.of(
            "No single timeout fits both a steady peer and an unsteady one.",
            "The gaps say how long a silence of this peer usually is, and how much it varies.",
            "Take their mean, and add five or six standard deviations, of at least 50 ms each."),
        PartExample.PHI_ACCRUAL,
        List.of(new Limit("detection", 0.8), new Limit("false_alarms", 1, false, ChartUnit.COUNT)));
  }

  private static PartExercise repairOrder() {
    return new PartExercise(
        PartKind.REPAIR_ORDER,
        "which chunk is repaired next",
        "Two nodes have died, and repair is slow. Order its work so that no chunk stays long with only one copy.",
        "Answer with \"priority\": a lower number is repaired first. The chunk has so many \"copies\" or fragments left, and a reader needs \"needed\" of them.",
        List.of(
            "One more failure loses only the chunks that have no spare copy.",
            "The spare copies are copies minus needed."),
        PartExample.FEWEST_COPIES,
        List.of(new Limit("one_copy_left", 1.5)));
  }

  private static PartExercise backoff() {
    return new PartExercise(
        PartKind.BACKOFF,
        "the pause before a retry",
        "Many users want to update one file, and all but one fail. Choose their pauses so that they need few attempts, and still finish soon.",
        "Answer with \"pause_ms\", from 0 to 600000. The client has had so many \"failures\" in a row. \"first_ms\" and \"longest_ms\" are the pauses that it suggests; you may ignore them.",
        List.of(
            "Users who wait equally long collide again.",
            "Double a limit after each failure, and wait for a random part of it."),
        PartExample.FULL_JITTER,
        List.of(new Limit("attempts", 1.3), new Limit("recovery", 3)));
  }

  private static PartExercise replicaChoice() {
    return new PartExercise(
        PartKind.REPLICA_CHOICE,
        "which copy is read, and when to hedge",
        "Two of three replicas are slow, and each one loses a few answers. Choose which to read, and when to ask a second one too.",
        "Answer with \"nodes\": names of the \"replicas\", the best first. With \"hedge_after_ms\", a read that takes longer also asks the next one, but at most one read in twenty. \"recent_ms\" are the last waits for a replica.",
        List.of(
            "Sort the replicas by their recent times. Try one that has none yet.",
            "A lost answer costs half a second, unless you hedge.",
            "Hedge after about three times the usual wait. A shorter delay uses up the hedges."),
        PartExample.QUICKEST_REPLICA,
        List.of(
            new Limit("p50", 40, false, ChartUnit.MILLIS),
            new Limit("p99", 300, false, ChartUnit.MILLIS)));
  }
}
