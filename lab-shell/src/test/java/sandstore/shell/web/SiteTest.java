// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;
import sandstore.LongForm;
import sandstore.TestNodes;
import sandstore.TestSize;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.Lesson;

/**
 * Writes the site with {@code lesson site}, and reads it in Chromium and Firefox from files. {@code
 * -Dsite=FOLDER} reads the lessons of a site that is already written.
 */
@Tag("slow")
final class SiteTest {
  private static final long MEGABYTE = 1_000_000;
  private static final String MARKUP = "<img src=x onerror=alert(1)> </script>";

  @TempDir Path folder;

  private Path write(String lessons) {
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      Path site = folder.resolve("my site");
      lab.runOrThrow("lesson site '" + site + "' " + lessons);
      assertThat(lab.run("lesson site '" + site + "' " + lessons, reply -> {}).status())
          .isEqualTo(2);
      return site;
    }
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  @LongForm
  void theFirstLessonAndATeachersLessonPlayFromFiles() throws Exception {
    Path own = folder.resolve("mine.md");
    String skeleton =
        Resources.toString(
            Resources.getResource("sandstore/lessons/skeleton.md"), StandardCharsets.UTF_8);
    Files.writeString(
        own,
        skeleton
            .replaceFirst("(?m)^id: .*", "id: mine")
            .replaceFirst("(?m)^## .*", "$0\n`" + MARKUP + "`\n"));
    Path site = write("first-hour '" + own + "'");
    try (Browser browser = Browser.withReducedMotion()) {
      watchTheFirstPage(browser, site);
      reachTheFirstVerdict(browser, site);
      assertThat(problems(browser, site)).isEmpty();
      browser.open(site.resolve("lesson-mine.html").toUri() + "#card=1");
      browser.awaitText("#card-body", MARKUP);
      browser.open(site.resolve("index.html").toUri().toString());
      browser.awaitText("#lessons", "2 of 2 done");
      browser.awaitText("#begin", "You have done all lessons");
      keepTheProgressOnAServer(browser, site);
    }
    try (Browser firefox = Browser.firefox()) {
      keepTheProgress(firefox, site);
      keepReleasedProgress(firefox, site);
      SiteReader reader = new SiteReader(firefox);
      if (TestSize.isLong()) {
        reader.read(site.resolve("lesson-first-hour.html"), true);
      }
      reader.read(site.resolve("lesson-mine.html"), false);
      assertThat(reader.problems).isEmpty();
    }
  }

  private static void watchTheFirstPage(Browser browser, Path site) {
    browser.open(site.resolve("index.html").toUri().toString());
    browser.awaitText("#begin", "Start", "First steps");
    browser.awaitText("#film", "killed", "candidate", "leads", "is dead", "Play");
    browser.find("#motion").sendKeys(Keys.ENTER);
    browser.awaitText("#film", "all 3 nodes run", "Pause");
  }

  private static void reachTheFirstVerdict(Browser browser, Path site) throws IOException {
    assertThat(
            Files.size(site.resolve("index.html"))
                + Files.size(site.resolve("lesson-first-hour.html")))
        .isLessThan(MEGABYTE);
    SiteReader reader = new SiteReader(browser);
    browser.open(site.resolve("index.html").toUri().toString());
    reader.press("#start", 0);
    int clicks = 1;
    for (; reader.count(".ruling") == 0; clicks++) {
      reader.advance();
    }
    assertThat(clicks).isLessThanOrEqualTo(8);

    browser.open(site.resolve("index.html").toUri().toString());
    browser.awaitText("#begin", "Continue", "at card");
    browser.find("#lessons button").click();
    browser.find("#card-body");
    reader.settle();
    browser.find("#node2").click();
    browser.awaitText("#details", "node2: ", "Its log ends at entry");
    reader.advance();
    assertThat(reader.count(".selected")).as("a selection ends with its card").isZero();
    browser.find("#move").sendKeys("rm /hello", Keys.ENTER);
    browser.awaitText("#ballots", "Nothing ran");
    browser.find("#move").sendKeys(" Put  --text hello /hello", Keys.ENTER);
    browser.awaitText("#output", "› put --text hello /hello");
    browser.find(".checklist .ticked");
    browser.press(Keys.PAGE_DOWN);
    browser.awaitText("#card .heading", "3 of");
    browser.find("#back").click();
    browser.awaitText("#says", "Event e");
  }

  /** Only what the reader does changes the progress, and the first answer counts. */
  private static void keepTheProgress(Browser browser, Path site) {
    SiteReader reader = new SiteReader(browser);
    String page = site.resolve("lesson-first-hour.html").toUri().toString();
    String map = site.resolve("index.html").toUri().toString();
    browser.open(page + "#card=999");
    browser.awaitText("#ballots", "Your place is card 1");
    browser.open(page + "#card=6");
    browser.awaitText(".ruling", "not answered");
    browser.open(map);
    browser.awaitText("#begin", "Start");

    reader.press("#start", 0);
    browser.doubleClick("#card-forward");
    reader.settle();
    browser.awaitText("#card .heading", "2 of");
    while (reader.count(".choices button") == 0) {
      reader.advance();
    }
    reader.press(".help [title=skip]", 0);
    browser.find("#move").sendKeys("cat /hello", Keys.ENTER);
    browser.awaitText("#ballots", "Nothing ran");
    browser
        .find("#move")
        .sendKeys(browser.value("'kill ' + runner.task.shown.words.groups.leader"), Keys.ENTER);
    browser.awaitText(".checklist .ticked", "leader killed");
    assertThat(browser.value("$('walk').disabled")).isEqualTo("false");
    browser.find("#node2").sendKeys(Keys.ENTER, Keys.ARROW_LEFT);
    browser.awaitText("#ballots", "You skipped");
    assertThat(reader.count(".choices button:enabled")).isZero();

    browser.driver.navigate().back();
    browser.awaitText("#begin", "Continue", "at card 5");
    browser.open(page + "#card=2");
    browser.awaitText(".checklist .ticked", "stored");
    browser.open(page);
    browser.awaitText(".checklist .ticked", "leader killed");
  }

  /** Many servers forbid frames. */
  private static void keepTheProgressOnAServer(Browser browser, Path site) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            byte[] page =
                Files.readAllBytes(site.resolve(exchange.getRequestURI().getPath().substring(1)));
            exchange.getResponseHeaders().set("x-frame-options", "DENY");
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
          }
        });
    server.start();
    try {
      browser.open("http://127.0.0.1:" + server.getAddress().getPort() + "/index.html");
      SiteReader reader = new SiteReader(browser);
      browser.find("#start");
      reader.press("#start", 0);
      reader.advance();
      reader.advance();
      browser.driver.navigate().back();
      browser.awaitText("#begin", "Continue", "at card 2");
    } finally {
      server.stop(0);
    }
  }

  /** The sites of 1.2.0 saved it in the storage of the lesson's own page. */
  private static void keepReleasedProgress(Browser browser, Path site) {
    String page = site.resolve("lesson-mine.html").toUri().toString();
    browser.open(page);
    new SiteReader(browser).settle();
    browser.value(
        "localStorage['lesson mine'] = JSON.stringify({edition: source.lesson.edition, card: 1, answers: {}, done: false})");
    browser.open(page);
    browser.awaitText("#card .heading", "2 of");
  }

  static Stream<String> lessons() {
    String written = System.getProperty("site");
    return LessonCatalog.lessons().stream()
        .map(Lesson::id)
        .filter(id -> written == null || Files.exists(Path.of(written, "lesson-" + id + ".html")));
  }

  @Tag("prove")
  @ParameterizedTest
  @MethodSource("lessons")
  void everyLessonPlaysFromFiles(String id) throws Exception {
    String written = System.getProperty("site");
    Path site = written == null ? write(id) : Path.of(written);
    try (Browser browser = Browser.withReducedMotion()) {
      SiteReader reader = new SiteReader(browser);
      read(reader, browser, site.resolve("lesson-" + id + ".html"));
      assertThat(reader.problems).isEmpty();
    }
  }

  private static List<String> problems(Browser browser, Path site) throws IOException {
    SiteReader reader = new SiteReader(browser);
    browser.open(site.resolve("index.html").toUri().toString());
    browser.find("#start");
    reader.audit("map");
    // The long tests also read this lesson on a wide screen.
    readOnAPhone(reader, browser, site.resolve("lesson-first-hour.html"));
    read(reader, browser, site.resolve("lesson-mine.html"));
    return reader.problems;
  }

  /** The security policy of the page turns each request into an error, which the reader notes. */
  private static void read(SiteReader reader, Browser browser, Path page) throws IOException {
    browser.resize(1280, 720);
    reader.read(page, true);
    readOnAPhone(reader, browser, page);
  }

  private static void readOnAPhone(SiteReader reader, Browser browser, Path page)
      throws IOException {
    assertThat(Files.size(page)).isLessThan(2 * MEGABYTE);
    browser.resize(390, 844);
    reader.read(page, false);
  }
}
