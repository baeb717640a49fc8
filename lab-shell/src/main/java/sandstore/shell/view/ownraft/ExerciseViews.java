// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.ownraft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jline.terminal.Terminal;
import sandstore.lab.LabSession;
import sandstore.lab.record.Recording;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.ownraft.puzzle.MissingRule;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewSettings;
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
    Optional<PuzzleBoard> board =
        asked instanceof ScreenResult.OpenPuzzle puzzle
            ? MissingRule.named(puzzle.name()).map(PuzzleBoard::new)
            : Optional.empty();
    try {
      SteppedSource source =
          asked instanceof ScreenResult.OpenWalk walk
              ? new FailureWalk(Recording.read(Path.of(walk.file())))
              : board.orElseThrow();
      new Watch(
              terminal,
              source,
              Optional.empty(),
              ViewOptions.of(
                  ViewCatalog.FIRST,
                  ViewSettings.liveTheme("", terminal.getType(), System.getenv())),
              false)
          .run();
    } catch (IOException e) {
      return List.of("the saved failure cannot be read: " + Style.sanitize(ErrorText.of(e)));
    }
    return board.map(PuzzleBoard::summary).orElse(List.of());
  }
}
