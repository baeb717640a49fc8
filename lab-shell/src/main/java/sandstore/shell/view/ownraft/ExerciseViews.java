// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.ownraft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jline.terminal.Terminal;
import sandstore.lab.record.Recording;
import sandstore.lab.reply.Reply;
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
    return !result.json()
        && (result.kind().equals("raft-walk")
            || (result.kind().equals("raft-puzzle")
                && List.of().equals(result.fields().get("moves"))));
  }

  /** Shows such a result until the user leaves. Returns lines for the prompt. */
  public static List<String> show(Reply.Result result, Terminal terminal) {
    Optional<PuzzleBoard> board =
        MissingRule.named(String.valueOf(result.fields().get("name"))).map(PuzzleBoard::new);
    try {
      SteppedSource source =
          board.isPresent()
              ? board.get()
              : new FailureWalk(
                  Recording.read(Path.of(String.valueOf(result.fields().get("file")))));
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
