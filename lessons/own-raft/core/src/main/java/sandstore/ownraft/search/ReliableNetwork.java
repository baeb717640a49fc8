// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Continues a run without faults. Messages that were already waiting are lost, and every later
 * message arrives in order, except a copy of one that is still on its way. Killed nodes remain
 * down.
 */
final class ReliableNetwork {
  private static final int MAX_MESSAGES = 3_000;
  private static final int MESSAGES_PER_ENTRY = 20;

  private final Simulation run;
  private final RaftStage stage;
  private final OptionalLong allowance;
  private boolean gaveUp;
  private boolean withheldReply;

  /**
   * Creates a network that delivers the messages of a stage.
   *
   * @param allowance if the program has written so many characters in the run, or sends very many
   *     messages, the network stops without a verdict. A slow Raft is not a wrong one
   */
  ReliableNetwork(Simulation run, RaftStage stage, OptionalLong allowance) {
    this.run = run;
    this.stage = stage;
    this.allowance = allowance;
  }

  /** Gives a node an input, and delivers all messages that follow from it. Returns the steps. */
  List<Simulation.Played> play(RaftMove.Kind kind, String node) throws InterruptedException {
    int limit = MAX_MESSAGES + MESSAGES_PER_ENTRY * run.longestLog();
    int first = run.steps().size();
    Map<String, Simulation.Sent> onTheirWay = new LinkedHashMap<>();
    step(RaftMove.on(kind, node), onTheirWay);
    for (int delivered = 0; !onTheirWay.isEmpty() && isRunning(); delivered++) {
      Simulation.Sent next = onTheirWay.values().iterator().next();
      onTheirWay.remove(next.message().json());
      if (delivered == limit) {
        gaveUp = allowance.isPresent();
        fail(
            "the nodes answer each other without end: one input caused more than "
                + MAX_MESSAGES
                + " messages");
      } else if (stage.tests(run, next)) {
        step(RaftMove.deliver(next.name()), onTheirWay);
      } else {
        withheldReply = true;
      }
    }
    return List.copyOf(run.steps().subList(first, run.steps().size()));
  }

  private void step(RaftMove move, Map<String, Simulation.Sent> onTheirWay)
      throws InterruptedException {
    for (Simulation.Sent sent : run.play(move).map(Simulation.Played::sent).orElse(List.of())) {
      onTheirWay.putIfAbsent(sent.message().json(), sent);
    }
    gaveUp |= run.characters() > allowance.orElse(Long.MAX_VALUE);
  }

  /** False after a violation, and when the allowance is used up. */
  boolean isRunning() {
    return run.violation().isEmpty() && !gaveUp;
  }

  /** Whether a leader has missed a reply, because the stage does not test its code for replies. */
  boolean withheldReply() {
    return withheldReply;
  }

  /** Ends the run for a lack of progress, unless the network has stopped. */
  void fail(String facts) {
    if (isRunning()) {
      run.fail(
          RaftProperty.PROGRESS,
          (run.running().size() < run.names().size()
                  ? "a majority runs and gets all new messages, but "
                  : "all new messages arrive, but ")
              + facts);
    }
  }
}
