package sandstore.lab.chaos.nemesis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import sandstore.wire.member.Voters;

/**
 * The input from which a nemesis draws one fault.
 *
 * @param nemesis its name
 * @param at start of the fault, in seconds after the start of the schedule
 * @param left seconds until the schedule ends
 * @param election the election timeout, in seconds
 */
record FaultDraw(
    Random random, String nemesis, int nodes, double at, double left, double election) {
  /** How many voters can fail while a majority remains; at least 1. */
  int minority() {
    return Math.max(1, (Math.min(nodes, Voters.MAX_VOTERS) - 1) / 2);
  }

  /** All nodes, in random order. */
  List<String> shuffled() {
    List<String> names =
        new ArrayList<>(IntStream.rangeClosed(1, nodes).mapToObj(i -> "node" + i).toList());
    Collections.shuffle(names, random);
    return names;
  }

  /** The leader in half of the draws, otherwise a random node. */
  String victim() {
    return random.nextBoolean() ? "{leader}" : anyNode();
  }

  /** A random node. It may be the leader. */
  String anyNode() {
    return "node" + (1 + random.nextInt(nodes));
  }

  /** A random duration in this range, cut to the time that is left; at least 0.2 s. */
  double seconds(double min, double max) {
    return Math.max(0.2, Math.min(left, min + (max - min) * random.nextDouble()));
  }

  /** A fault with the commands that begin it and end it. */
  ScheduleStep step(double seconds, String what, List<String> begin, String... end) {
    return new ScheduleStep(rounded(at), rounded(seconds), nemesis, what, begin, List.of(end));
  }

  private static double rounded(double seconds) {
    return Math.round(seconds * 100) / 100.0;
  }
}
