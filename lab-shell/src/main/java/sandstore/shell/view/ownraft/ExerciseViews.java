// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.ownraft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jline.terminal.Terminal;
import sandstore.lab.Lab;
import sandstore.lab.LabSession;
import sandstore.lab.record.Recording;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lessons.ownraft.RaftFolder;
import sandstore.ownraft.puzzle.MissingRule;
import sandstore.ownraft.puzzle.ProgramGame;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewSettings;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.terminal.SteppedSource;
import sandstore.shell.view.terminal.Watch;
import sandstore.wire.error.ErrorText;

/** Opens the results of {@code exercise} that have a picture. */
public final class ExerciseViews {
  private ExerciseViews() {}

  /** Whether the result is a walk, or the start of a puzzle. */
  public static boolean shows(Reply.Result result) {
    ScreenResult asked = ScreenResult.of(result);
    return !result.json()
        && (asked instanceof ScreenResult.OpenWalk || asked instanceof ScreenResult.OpenPuzzle);
  }

  /** Shows such a result until the user leaves. Returns lines for the prompt. */
  public static List<String> show(
      ScreenResult asked, Terminal terminal, LabSession lab, Path home) {
    try {
      if (asked instanceof ScreenResult.OpenWalk walk) {
        // A command that comes from another process is never run.
        walk(Path.of(walk.file()), lab instanceof Lab ? walk.command() : "", terminal);
        return List.of();
      }
      PuzzleBoard board =
          new PuzzleBoard(
              MissingRule.named(((ScreenResult.OpenPuzzle) asked).name()).orElseThrow());
      watch(board, terminal);
      board.saveProgress(home);
      return board.summary();
    } catch (IOException e) {
      return List.of(
          (asked instanceof ScreenResult.OpenWalk
                  ? "the saved failure cannot be read: "
                  : "your progress was not saved: ")
              + Style.sanitize(ErrorText.of(e)));
    }
  }

  private static void walk(Path recording, String command, Terminal terminal) throws IOException {
    Path folder = recording.resolveSibling(".");
    try (ProgramGame game = new ProgramGame(command, folder)) {
      watch(
          new FailureWalk(
              Recording.read(recording),
              new RaftFolder(folder).savedRun(),
              command.isEmpty() ? Optional.empty() : Optional.of(game)),
          terminal);
    }
  }

  private static void watch(SteppedSource source, Terminal terminal) throws IOException {
    Theme theme = ViewSettings.liveTheme("", terminal.getType(), System.getenv());
    new Watch(terminal, source, Optional.empty(), ViewOptions.of(ViewCatalog.FIRST, theme), false)
        .run();
  }
}
