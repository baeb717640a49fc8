// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.lab.eventtext.EventSentence;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Stories;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Theme;

final class PastPlayerTest {
  @Test
  void slowMotionBeginsAtTheLastFaultAndTurnsAround() {
    Moment newest = Stories.election().now();
    PastPlayer player = new PastPlayer();
    ViewOptions options =
        player.press(ViewOptions.of("all", Theme.DARK), KeyPress.of('S'), newest, 0).orElseThrow();
    List<String> steps = new ArrayList<>();
    for (long second = 1; second <= 4; second++) {
      steps.add(
          EventSentence.of(newest.timeline().event(options.frozenAt()).orElseThrow().event()));
      if (second == 3) {
        options = player.press(options, KeyPress.of(','), newest, 0).orElseThrow();
      }
      options =
          player.advance(
              options, Moment.at(newest.timeline(), options.frozenAt()), second * 1_000_000_000);
    }
    assertThat(steps)
        .containsExactly(
            "node1 ended: killed by the lab",
            "node3 starts an election for term 2",
            "node3 voted for itself in term 2",
            "node3 starts an election for term 2");
  }
}
