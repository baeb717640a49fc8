// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.collect.Lists;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.ownraft.search.Simulation.Played;

/**
 * Removes steps from a failed run for as long as it still fails: first blocks, then single steps,
 * then pairs. It also simplifies the start.
 */
final class RunShrinker {
  /** Bounds the time for one run. */
  private static final int MAX_STEPS = 60_000;

  /**
   * The numbers of messages shift when steps are removed. These are the ways to find a delivery's
   * message again.
   */
  private enum Match {
    /** The message from the same step; the delivery is skipped if there is none. */
    SAME_CAUSE,
    /** The same, or else the newest one of its type on its link. */
    SAME_CAUSE_OR_NEWEST,
    /** Always the newest one. */
    NEWEST
  }

  private final BooleanSupplier hasTime;
  private FailedRun best;
  private int spentSteps;

  private RunShrinker(FailedRun failure, BooleanSupplier hasTime) {
    best = failure;
    this.hasTime = hasTime;
  }

  static FailedRun shrink(FailedRun failure, BooleanSupplier hasTime) throws InterruptedException {
    RunShrinker shrinker = new RunShrinker(failure, hasTime);
    if (failure.crashed()) {
      shrinker.removeUnrelated();
    }
    boolean shorter = true;
    while (shorter) {
      shorter = shrinker.simplifyStart() || shrinker.removeBlocks() || shrinker.removePair();
    }
    return shrinker.best;
  }

  /**
   * Each try costs a new process, so the first one removes all that cannot affect the last step.
   */
  private void removeUnrelated() throws InterruptedException {
    Set<String> nodes = new HashSet<>();
    Set<Integer> causes = new HashSet<>(Set.of(best.chosenSteps()));
    Set<Integer> unrelated = new HashSet<>();
    for (Played step : Lists.reverse(best.steps())) {
      if (causes.contains(step.number()) || nodes.contains(step.move().node())) {
        nodes.add(step.move().node());
        Optional.ofNullable(step.delivered()).ifPresent(sent -> causes.add(sent.step()));
      } else {
        unrelated.add(step.number());
      }
    }
    var unused = tryWithout(unrelated);
  }

  private boolean simplifyStart() throws InterruptedException {
    for (RunStart start : best.run().start().simpler()) {
      if (tryFrom(start, Set.of(), best.chosenSteps())) {
        return true;
      }
    }
    return false;
  }

  private boolean removeBlocks() throws InterruptedException {
    int before = best.chosenSteps();
    for (int size = before; size > 0; size /= 2) {
      for (int end = best.chosenSteps(); end > 0; end = Math.min(end - size, best.chosenSteps())) {
        var unused =
            tryWithout(
                IntStream.rangeClosed(end - size + 1, end).boxed().collect(Collectors.toSet()));
      }
    }
    return best.chosenSteps() < before;
  }

  private boolean removePair() throws InterruptedException {
    for (int first = 1; first < best.chosenSteps(); first++) {
      for (int second = first + 1; second <= best.chosenSteps(); second++) {
        if (tryWithout(Set.of(first, second))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean tryWithout(Set<Integer> removed) throws InterruptedException {
    return tryFrom(best.run().start(), removed, best.chosenSteps() - 1);
  }

  private boolean tryFrom(RunStart start, Set<Integer> removed, int maxSteps)
      throws InterruptedException {
    for (Match match : Match.values()) {
      if (spentSteps > MAX_STEPS || !hasTime.getAsBoolean()) {
        return false;
      }
      Simulation run = replay(start, removed, match);
      Optional<FailedRun> failure =
          run.violation().isPresent() || best.lacksProgress()
              ? FailedRun.of(best.stage(), run)
              : Optional.empty();
      spentSteps += run.steps().size() * CachedProgram.weight(run.longestLog());
      if (failure.isPresent() && failure.get().chosenSteps() <= maxSteps) {
        best = failure.get();
        return true;
      }
    }
    return false;
  }

  private Simulation replay(RunStart start, Set<Integer> removed, Match match)
      throws InterruptedException {
    Simulation run = best.run().from(start);
    Map<RaftMove.MessageName, RaftMove.MessageName> renamed = new HashMap<>();
    for (Played old : best.run().steps().subList(0, best.chosenSteps())) {
      Optional<RaftMove> move =
          removed.contains(old.number())
              ? Optional.empty()
              : translate(old.move(), match, renamed, run);
      if (move.isPresent()) {
        run.play(move.get()).ifPresent(step -> rename(old, step, renamed));
      }
    }
    return run;
  }

  private static Optional<RaftMove> translate(
      RaftMove move,
      Match match,
      Map<RaftMove.MessageName, RaftMove.MessageName> renamed,
      Simulation run) {
    RaftMove.MessageName name = move.message();
    if (name == null) {
      return Optional.of(move);
    }
    return Optional.ofNullable(match == Match.NEWEST ? null : renamed.get(name))
        .or(() ->
            match == Match.SAME_CAUSE
                ? Optional.empty()
                : run.newest(name.type(), name.from(), name.to()).map(Simulation.Sent::name))
        .map(RaftMove::deliver);
  }

  /** Pairs the messages of a step with those of its repetition, by type, receiver and order. */
  private static void rename(
      Played old, Played repeated, Map<RaftMove.MessageName, RaftMove.MessageName> renamed) {
    for (Simulation.Sent sent : repeated.sent()) {
      old.sent().stream()
          .map(Simulation.Sent::name)
          .filter(name ->
              name.type() == sent.name().type()
                  && name.to().equals(sent.name().to())
                  && !renamed.containsKey(name))
          .findFirst()
          .ifPresent(name -> renamed.put(name, sent.name()));
    }
  }
}
