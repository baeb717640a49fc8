// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.screen;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.lab.SidePanel;
import sandstore.lab.reply.Style;
import sandstore.shell.view.draw.Canvas;

final class LessonTranscriptTest {
  @Test
  void thePictureOmitsTheHintToOpenIt() {
    LessonTranscript transcript = new LessonTranscript(80);
    Canvas canvas = new Canvas(80, 6);

    transcript.add(
        List.of("Look at the bars.", Style.DIM.of(SidePanel.PROMPT_ONLY + "watch all"), "Go on."));
    transcript.draw(canvas, SidePanel.NONE, false);

    assertThat(String.join("\n", canvas.lines()))
        .contains("Look at the bars.", "Go on.")
        .doesNotContain("watch all");
  }
}
