// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.puzzle;

import java.util.List;
import java.util.stream.Stream;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.report.RunEvents;
import sandstore.ownraft.report.StepSentences;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.Simulation;

/**
 * A moment of a run at which a player chooses the next move. Immutable.
 *
 * @param waiting the messages that the player can deliver, oldest first
 * @param choices empty if the run has ended
 * @param steps the number of steps so far
 * @param events the run so far, for the live views
 */
public record GamePosition(
    List<HostedNode> nodes,
    List<Simulation.Sent> waiting,
    List<RaftMove> choices,
    int steps,
    RunEvents events) {
  /** The present moment of a run. */
  public static GamePosition of(Simulation run) {
    List<String> notes =
        Stream.concat(
                Stream.of("The nodes start."),
                run.steps().stream().map(step -> StepSentences.of(step.transition())))
            .toList();
    return new GamePosition(
        run.nodes(),
        List.copyOf(run.waiting()),
        possibleMoves(run),
        run.steps().size(),
        new RunEvents(run.start(), run.steps(), run.waiting(), notes));
  }

  static List<RaftMove> possibleMoves(Simulation run) {
    Stream<RaftMove> onNodes =
        run.names().stream()
            .flatMap(node ->
                Stream.of(
                        RaftMove.Kind.TIMEOUT,
                        RaftMove.Kind.PROPOSE,
                        RaftMove.Kind.HEARTBEAT,
                        RaftMove.Kind.RESTART)
                    .map(kind -> RaftMove.on(kind, node)));
    Stream<RaftMove> onMessages =
        run.waiting().stream()
            .map(Simulation.Sent::name)
            .flatMap(name ->
                Stream.of(
                    RaftMove.deliver(name), new RaftMove(RaftMove.Kind.DROP, name.to(), name)));
    return Stream.concat(onNodes, onMessages).filter(run::isPossible).toList();
  }
}
