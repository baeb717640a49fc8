// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.run;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import sandstore.lab.CommandCatalog;
import sandstore.lab.Rights;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.Word;

/**
 * Removes faults from a failing script one by one, until the failure needs each remaining fault.
 */
final class ScriptShrinker {
  /** These commands end a fault. Without one of them, the program would meet more faults. */
  private static final Set<String> RECOVERIES =
      Set.of("heal", "start", "resume", "deliver", "step", "undo");

  interface Replay {
    /** Runs the program with this script. Empty if the user has stopped the search. */
    Optional<TrialOutcome> run(List<Statement> script) throws IOException, InterruptedException;
  }

  private final CommandCatalog catalog = CommandCatalog.load();
  private final TrialOutcome failure;
  private final Replay replay;
  private final Consumer<String> report;
  private boolean stopped;

  ScriptShrinker(TrialOutcome failure, Replay replay, Consumer<String> report) {
    this.failure = failure;
    this.replay = replay;
    this.report = report;
  }

  /** Whether the line causes a fault, also through {@code repeat} or a nemesis. */
  boolean isFault(Statement line) {
    if (line.name().equals("repeat")) {
      return line.arguments().stream().map(Word::text).anyMatch(this::isFaultCommand);
    }
    return isFaultCommand(line.name()) && !line.source().equals("nemesis stop");
  }

  private boolean isFaultCommand(String name) {
    return name.equals("nemesis")
        || (!RECOVERIES.contains(name)
            && catalog
                .spec(name)
                .filter(spec -> CommandCatalog.rights(spec).effect() == Rights.Effect.FAULT)
                .isPresent());
  }

  /** Returns the smallest script that was seen to fail in the same way. */
  List<Statement> shrink(List<Statement> script) throws IOException, InterruptedException {
    List<Statement> smallest = script;
    Queue<Statement> untried = new ArrayDeque<>(script.stream().filter(this::isFault).toList());
    List<Statement> needed = new ArrayList<>();
    while (!untried.isEmpty()) {
      Statement fault = untried.remove();
      Optional<List<Statement>> smaller = failingWithout(smallest, fault);
      if (stopped) {
        break;
      }
      report.accept(
          (smaller.isPresent() ? "not needed: " : "needed:     ") + Style.sanitize(fault.source()));
      if (smaller.isPresent()) {
        smallest = smaller.get();
        untried.addAll(needed); // they may have been needed only beside this fault
        needed.clear();
      } else {
        needed.add(fault);
      }
    }
    return smallest;
  }

  private Optional<List<Statement>> failingWithout(List<Statement> script, Statement removed)
      throws IOException, InterruptedException {
    List<Statement> candidate = new ArrayList<>(script);
    candidate.remove(removed);
    while (failure.programFailed()
        && !candidate.isEmpty()
        && candidate.get(candidate.size() - 1).name().equals("wait")) {
      candidate.remove(candidate.size() - 1);
    }
    TrialOutcome outcome = replay.run(candidate).orElse(null);
    if (outcome == null) {
      stopped = true;
      return Optional.empty();
    }
    if (outcome.failsLike(failure)) {
      return Optional.of(candidate);
    }
    // A line can depend on the removed fault: without kill node1, start node1 fails.
    Optional<Statement> dependent =
        outcome
            .failedLine()
            .filter(line -> !failure.failedLine().equals(Optional.of(line)))
            .map(FaultScript.FailedLine::statement)
            .filter(line -> RECOVERIES.contains(line.name()) || line.name().equals("expect"));
    return dependent.isPresent() ? failingWithout(candidate, dependent.get()) : Optional.empty();
  }
}
