// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import sandstore.shell.view.Scene;
import sandstore.shell.view.Stories;

class FailoverFilmTest {
  @Test
  void itGoesFromTheOldLeaderToTheNewOne() {
    assertThat(signs(Stories.failover())).startsWith("★●●●●", "✖●●●●").endsWith("✖●★●●");
  }

  @Test
  void anElectionWithoutAWinnerIsNoFilm() {
    assertThat(signs(Stories.election())).isEmpty();
  }

  @Test
  void aNewLeaderWithoutADeathIsNoFilm() {
    assertThat(signs(Stories.partition())).isEmpty();
  }

  /** The signs of the nodes in each scene. */
  private static List<String> signs(Scene story) {
    var film = new FailoverFilm();
    var events = story.log();
    var writer =
        new FrameWriter(events.originNanos(), new FrameHistory(Long.MAX_VALUE), frame -> {})
            .with(film);
    while (writer.order() < events.last()) {
      writer.add(writer.next(events).orElseThrow());
    }
    return film.scenes().stream()
        .map(scene ->
            scene.get("nodes").values().stream()
                .map(node -> (String) ((Map<?, ?>) node).get("sign"))
                .collect(Collectors.joining()))
        .toList();
  }
}
