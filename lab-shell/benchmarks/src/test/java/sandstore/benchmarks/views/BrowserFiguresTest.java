// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.views;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.benchmarks.figures.MeasuredFigure;
import sandstore.lab.event.EventTimeline;
import sandstore.proto.Event;
import sandstore.shell.web.Browser;
import sandstore.shell.web.PageDocument;
import sandstore.shell.web.WebLab;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Prints the figures of the page that need a browser. It judges no time. */
@Tag("faces")
final class BrowserFiguresTest {
  /**
   * Notes when each event is on the screen. A task that a frame's callback posts runs after the
   * paint.
   */
  private static final String OBSERVE =
"""
(window.drawn = [], new MutationObserver(() => {
  const event = +document.body.dataset.event;
  setTimeout(() => drawn.push([event, Date.now()]));
}).observe(document.body, {attributes: true}))\
""";

  private static final String FRAME_RATE =
"""
new Promise(done => {
  const original = draw;
  let frames = 0;
  draw = () => (frames++, original());
  setTimeout(() => (draw = original, done(frames / 4)), 4000);
})\
""";

  private static final String SEEK =
"""
(async began => (await player.seek(source.end * %s), draw(), document.body.offsetTop, performance.now() - began))(performance.now())\
""";

  private static final String USABLE =
"""
new Promise(function look(done) {
  document.querySelector('.node') ? done(performance.now()) : setTimeout(look, 5, done);
})\
""";

  @TempDir Path folder;

  @Test
  void measure() throws IOException {
    try (Browser browser = new Browser();
        WebLab web = new WebLab(folder)) {
      web.ok(
          "up raft --nodes 5; put --text hello /hello; kill leader; wait leader != '' within 30s; start all");
      print(
          "page usable",
          "ms",
          500,
          5,
          i -> {
            browser.open(web.acting);
            return browser.value(USABLE);
          });
      print("page", "KB", 150, 1, i -> "" + PageDocument.live().length / 1e3);
      print("frames in the page", "/s", 30, 5, i -> browser.value(FRAME_RATE));
      print("the browser, share of one core", "%", Double.NaN, 3, i -> browserPercent(browser));
      web.ok("export run.html --to 20s");
      long bytes = Files.size(folder.resolve("run.html"));
      print("replay of 20 s", "KB", 150, 1, i -> "" + bytes / 1e3);
      assertThat(bytes).isLessThan(150_000);
      printDelay(browser, web);
      browser.open(folder.resolve("run.html").toUri() + "#t=10");
      browser.find(".node");
      print(
          "any moment of the replay",
          "ms",
          100,
          40,
          i -> browser.value(SEEK.formatted(i * 17 % 40 / 40.0)));
    }
  }

  private static void print(
      String name, String unit, double goal, int times, IntFunction<String> sample) {
    System.out.println(
        new MeasuredFigure(
                name,
                IntStream.range(0, times).mapToObj(sample).map(Double::valueOf).toList(),
                unit,
                goal)
            .describe());
  }

  private static String browserPercent(Browser browser) {
    long before = browserMillis();
    browser.value("new Promise(done => setTimeout(done, 4000))");
    return "" + (browserMillis() - before) / 40.0;
  }

  private static long browserMillis() {
    return ProcessHandle.current()
        .descendants()
        .map(ProcessHandle::info)
        .filter(info -> info.command().orElse("").endsWith("/chromium"))
        .mapToLong(info -> info.totalCpuDuration().orElse(Duration.ZERO).toMillis())
        .sum();
  }

  private static void printDelay(Browser browser, WebLab web) throws IOException {
    browser.value(OBSERVE);
    EventTimeline events = web.lab.timeline().orElseThrow();
    long order = events.last() + 1;
    for (int i = 0; i < 100; i++) {
      web.ok("mkdir /f" + i);
      browser.value("new Promise(done => setTimeout(done, 200))"); // the pace
    }
    List<Double> delays = new ArrayList<>();
    for (JsonNode drawn : new ObjectMapper().readTree(browser.value("JSON.stringify(drawn)"))) {
      for (; order <= drawn.get(0).asLong(); order++) {
        Event event = events.event(order).orElseThrow().event();
        if (event.getNode().startsWith("node")) {
          delays.add(drawn.get(1).asDouble() - event.getAtMillis());
        }
      }
    }
    assertThat(delays).isNotEmpty();
    System.out.println(new MeasuredFigure("event on a node -> drawn", delays, "ms", 60).describe());
  }
}
