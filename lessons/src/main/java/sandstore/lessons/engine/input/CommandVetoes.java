// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.CommandCatalog;
import sandstore.lab.Rights;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.engine.machine.LessonState;
import sandstore.lessons.engine.machine.LessonSteps;

/** The commands that a lesson refuses in each state. Pure. */
public final class CommandVetoes {
  /** What a learner does after an idle shutdown. */
  public static final String RESET = "lesson reset starts this screen again";

  private static final Set<String> WITHOUT_CLUSTER =
      Set.of("lesson", "puzzle", "retry", "drill", "help", "back", "doctor");

  private CommandVetoes() {}

  /** Why the command must not run now; empty if it may. */
  public static Optional<UsageException> of(
      CommandSpec command, LessonSteps steps, LessonState state, boolean clusterIsUp) {
    String name = command.name();
    String kind = steps.lesson().kind();
    return switch (state.phase()) {
      case FINISHED ->
          vetoIf(
              clusterIsUp
                  && (name.equals("up")
                      || CommandCatalog.rights(command).effect() == Rights.Effect.WRITES_FILES),
              "the cluster of the finished " + kind + " is still up, and keeps no files",
              kind + " quit removes it");
      // The election of a restart would count as the learner's work.
      case STOPPED ->
          vetoIf(
              !WITHOUT_CLUSTER.contains(name), "the lab stopped the lesson's idle cluster", RESET);
      case ASKING ->
          vetoIf(
              FaultCommands.changes(command),
              "answer first, or skip: this command would show the answer",
              "answer %s; task shows the question again"
                  .formatted(steps.question(steps.get(state.place())).letters()));
      // A new cluster would remove the puzzle's faults without an event.
      default ->
          vetoIf(
              steps.lesson().isPuzzle() && name.equals("down"),
              "the puzzle needs this cluster",
              "retry starts again; puzzle quit ends it");
    };
  }

  private static Optional<UsageException> vetoIf(boolean refused, String message, String hint) {
    return refused ? Optional.of(new UsageException(message, hint)) : Optional.empty();
  }
}
