// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jline.reader.LineReaderBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.shell.keyboard.InputTokens;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Theme;

/** Plays a lesson with keys and the mouse, on real nodes. */
@Tag("slow")
final class CardInputTest {
  private static final String LEFT = "\033OD";
  private static final String RIGHT = "\033OC";
  private static final String LESSON =
      """
      ---
      format: 4
      id: keys
      title: Keys
      topology: raft
      concepts: [leader]
      sources: [Raft]
      ---
      # Keys

      ## One

      <!-- practice: select -->
      Choose a box.

      <!-- card -->
      <!-- practice: clock stop -->
      Freeze time.

      <!-- card -->
      ```ask id=one
      What is one and one?
      a) Two
      b) Three
      right a: true
      right b: false
      because: So it is.
      ```
      """;

  @TempDir Path folder;
  private ViewSession session;

  private void type(String keys) {
    InputTokens.of(keys).forEach(token -> session.accept(KeyReader.read(token)));
  }

  private List<String> screen() {
    session.idle();
    return session.draw(new FrameSize(80, 24), session.advance()).lines();
  }

  private void sees(String... texts) {
    await()
        .pollInSameThread()
        .untilAsserted(() -> {
          assertThat(String.join("\n", screen())).contains(texts);
          assertThat(session.isBusy()).isFalse();
        });
  }

  private void click(String text) {
    List<String> rows = screen();
    int y = Iterables.indexOf(rows, row -> row.contains(text));
    int x = rows.get(y).indexOf(text);
    session.accept(new TerminalInput.Mouse(TerminalInput.Gesture.PRESS, x, y));
    session.accept(new TerminalInput.Mouse(TerminalInput.Gesture.RELEASE, x, y));
  }

  @Test
  void keysAndClicksLeadThroughTheCardsToTheCourseMap() throws IOException {
    Files.writeString(folder.resolve("keys.md"), LESSON);
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder));
        CommandBar bar =
            new CommandBar(
                lab,
                "xterm",
                terminal -> LineReaderBuilder.builder().terminal(terminal).build(),
                line -> {})) {
      lab.runOrThrow("lesson start keys.md");
      bar.playLesson("task", 80);
      session = new ViewSession(MomentSource.of(lab), bar, ViewOptions.of("all", Theme.DARK));
      sees("Choose a box.", "follower");
      click("follower");
      sees("│ ✔", "k kill");
      type("\r");
      sees("Freeze time.", "Esc picture");
      type("H");
      sees("│ ✔", "clock stopped");
      click("Enter next");
      sees("What is one and one?");

      type("x\177");
      type("[");
      sees("Freeze time.");
      type("]");
      sees("What is one and one?");
      type("x" + LEFT + RIGHT + "\177" + LEFT); // only the last arrow finds an empty line
      sees("Freeze time.", "◂ recorded");
      type(RIGHT);
      sees("What is one and one?");
      assertThat(session.options().frozen()).isFalse();
      click("Three");
      sees("You said b", "So it is.");

      type("\r");
      sees("Enter course map");
      type("\r");
      sees("Course map");
      type("\033");
      sees("Done: Keys");
    }
  }
}
