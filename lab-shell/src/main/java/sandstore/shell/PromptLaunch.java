// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import sandstore.lab.Lab;
import sandstore.lab.LabSession;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.course.CourseMap;
import sandstore.shell.line.Invitation;
import sandstore.shell.line.Prompt;
import sandstore.shell.line.TerminalAbilities;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.shell.warmup.FirstWrite;

/** Opens the terminal, and runs the prompt on it. */
record PromptLaunch(LabSession lab, Path home, Path workingFolder, Arguments arguments) {
  private static final Invitation FIRST_HOUR =
      new Invitation(
          "Press Enter to start the first lesson (10 minutes), or type n to skip it:",
          "lesson start first-hour");

  /**
   * Runs until the user leaves.
   *
   * @param plainPrinter makes the printer for a terminal that cannot redraw, with or without
   *     colours
   */
  void run(Function<Boolean, ReplyPrinter> plainPrinter) throws IOException, InterruptedException {
    try (Terminal terminal = terminal()) {
      TerminalAbilities abilities = abilities(terminal);
      Optional<ReplyPrinter> printer =
          arguments.json || !abilities.redraws()
              ? Optional.of(plainPrinter.apply(abilities.colours()))
              : Optional.empty();
      Prompt prompt =
          new Prompt(lab, terminal, abilities, home, workingFolder, new LabViews(lab, home));
      boolean joined = arguments.join != null;
      Optional<String> stored = joined ? Optional.empty() : stored();
      stored.ifPresent(prompt::showStoredCluster);
      if (printer.isEmpty() && stored.isEmpty() && !joined) {
        prompt.invite(FIRST_HOUR);
      }
      if (!joined && lab instanceof Lab) {
        nextInCourse().ifPresent(prompt::showReminder);
      }
      if (lab instanceof Lab own) {
        FirstWrite.prepareIn(own);
      }
      prompt.run(printer, !arguments.json);
    }
  }

  /** Shows one view until the user leaves it, without a prompt. */
  void watch(String view) throws IOException {
    var asked =
        new ScreenResult.OpenView(view, true, false, arguments.ascii, arguments.theme, false);
    try (Terminal terminal = terminal()) {
      new Prompt(lab, terminal, abilities(terminal), home, workingFolder, new LabViews(lab, home))
          .only(new Reply.Result("watch", asked, List.of(), false));
    }
  }

  private TerminalAbilities abilities(Terminal terminal) {
    return TerminalAbilities.of(terminal, arguments.plain, System.getenv());
  }

  /** The cluster whose data is in this process's home, in words. */
  private Optional<String> stored() {
    try {
      return lab instanceof Lab own
          ? own.lifecycle().stored().map(ClusterSpec::describe)
          : Optional.empty();
    } catch (UsageException | UncheckedIOException damaged) { // the command up reports details
      return Optional.of("its description is damaged");
    }
  }

  /** Empty for a user who has played no lesson. */
  private Optional<Invitation> nextInCourse() {
    try {
      if (LearnerProgress.in(home).lastPlayed().isEmpty()) {
        return Optional.empty();
      }
      CourseMap.Item next = CourseMap.of(home, workingFolder).selectedItem();
      return Optional.of(
          new Invitation(
              "Next: %s%s.\nPress %s to continue, or type %s for the course map."
                  .formatted(
                      next.title(),
                      next.state() == CourseMap.State.DONE ? "" : " (" + next.progress() + ")",
                      Style.STRONG.of("Enter"),
                      Style.STRONG.of("course")),
              next.line()));
    } catch (UsageException | UncheckedIOException unreadable) { // the command course reports it
      return Optional.empty();
    }
  }

  /** Opens the terminal of this process. The caller closes it. */
  static Terminal terminal() throws IOException {
    return TerminalBuilder.builder()
        .name("lab")
        .system(true)
        .provider("jni")
        .dumb(true)
        .encoding(Streams.charset())
        .graphemeCluster(false)
        .build();
  }
}
