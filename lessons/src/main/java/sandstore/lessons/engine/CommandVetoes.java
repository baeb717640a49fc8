// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.syntax.UsageException;

/** The commands that a lesson refuses at a given moment. */
final class CommandVetoes {
  /** What a learner does after an idle shutdown. */
  static final String RESET = "lesson reset starts this screen again";

  private static final Set<String> WITHOUT_CLUSTER =
      Set.of("lesson", "puzzle", "retry", "drill", "help", "back", "doctor");

  private CommandVetoes() {}

  /** After an idle shutdown, the election of a restart would count as the learner's work. */
  static Optional<UsageException> afterIdleShutdown(CommandSpec command) {
    return WITHOUT_CLUSTER.contains(command.name())
        ? Optional.empty()
        : Optional.of(new UsageException("the lab stopped the lesson's idle cluster", RESET));
  }

  /** While a question is open, a fault or a change would show its answer. */
  static Optional<UsageException> beforeAnswer(CommandSpec command, String letters) {
    String why = "answer first, or skip: this command would show the answer";
    String hint = "answer " + letters + "; task shows the question again";
    return FaultCommands.changes(command)
        ? Optional.of(new UsageException(why, hint))
        : Optional.empty();
  }

  /** A new cluster would remove the puzzle's faults without an event. */
  static Optional<UsageException> inPuzzle(CommandSpec command) {
    return command.name().equals("down")
        ? Optional.of(
            new UsageException(
                "the puzzle needs this cluster", "retry starts again; puzzle quit ends it"))
        : Optional.empty();
  }
}
