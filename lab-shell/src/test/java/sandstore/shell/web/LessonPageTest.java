// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import sandstore.OnProcesses;
import sandstore.lab.CommandSource;

/** A learner takes the first lesson in a browser, behind a proxy. */
@Tag("slow")
final class LessonPageTest {
  @TempDir private Path folder;

  @Test
  @OnProcesses
  void theActingKeyTakesAWholeLesson() throws IOException {
    try (Browser browser = Browser.withReducedMotion();
        WebLab web = new WebLab(folder);
        PrefixProxy proxy = new PrefixProxy(web.acting)) {
      browser.open(proxy.link());
      press(browser, "Lessons");
      press(browser, "First steps");
      browser.awaitText("#lesson", "In the picture, a star", "open:");
      assertThat(browser.text("#lesson")).doesNotContain("in grey", "The lesson ran", "in-page");
      press(browser, "hint");
      browser.awaitText("#lesson .hint", "stores the text hello");
      type(browser, "kill follower");
      browser.awaitText("#lesson", "This step needs all nodes");
      while (!web.lab.position().endsWith(" final")) {
        pressOffer(browser, web);
      }
      press(browser, "solution");
      browser.awaitText("#output", "put --text mine /alone");
      assertThat(browser.text("#lesson")).as("what viewers get").doesNotContain("--text mine");
      type(browser, "kill follower; put --text mine /alone; start all");
      pressOffer(browser, web);
      browser.awaitText("#lesson", "done: First steps");

      press(browser, "Puzzles");
      press(browser, "Find the damage");
      browser.awaitText("#lesson", "known now: 0", "avoided so far: a file was read");
      type(browser, "scrub now");
      pressOffer(browser, web);
      browser.awaitText("#lesson", "done: Find the damage");
    }
  }

  @Test
  @OnProcesses
  void theDrillWorksInThePageAloneAndForAClass() {
    try (Browser browser = Browser.withReducedMotion();
        WebLab web = new WebLab(folder)) {
      browser.open(web.acting);
      press(browser, "Drill");
      browser.awaitText("#lesson", "Play a node", "What do you do?");
      press(browser, "answer a");
      browser.awaitText("#lesson", "drill 2", "Your score for");
      press(browser, "drill quit");
      type(browser, "drill --present");
      browser.awaitText("#polls", "What do you do?");
      browser.find("#polls button").click();
      await().until(() -> LessonSection.polls(web.lab).get(0).answers() == 1);
      type(browser, "answer");
      browser.awaitText("#lesson", "of 1 said so");
    }
  }

  @Test
  void programsCannotAnswerAndThePageReachesNoFile() {
    try (WebLab web = new WebLab(folder)) {
      web.ok("lesson start detective");
      for (String line : List.of("answer c", "c", "hint", "solution", "repeat 1 skip")) {
        for (var access :
            List.of(CommandSource.Access.REMOTE, CommandSource.Access.REMOTE_READ_ONLY)) {
          assertThat(web.lab.runFrom(new CommandSource(folder, access, reply -> {}), line).status())
              .as(line)
              .isNotZero();
        }
      }
      assertThat(web.lab.position()).isEqualTo("detective 1/4 ?");
      for (String line :
          List.of(
              "lesson start own.md",
              "lesson list --lessons .",
              "lesson test lock",
              "lesson preview lock")) {
        assertThat(
                web.lab
                    .runFrom(
                        new CommandSource(folder, CommandSource.Access.PAGE, reply -> {}), line)
                    .message())
            .contains("only play the lab's own lessons");
      }
    }
  }

  @Test
  void thePageUsesTheSampleOfALesson() {
    try (WebLab web = new WebLab(folder)) {
      web.ok("lesson start homeworks; answer c");
      for (var access : List.of(CommandSource.Access.PAGE, CommandSource.Access.REMOTE)) {
        assertThat(
                web.lab
                    .runFrom(
                        new CommandSource(folder, access, reply -> {}), "put homework.bin /hw/mine")
                    .status())
            .isEqualTo(access == CommandSource.Access.PAGE ? 0 : 2);
      }
    }
  }

  /** Presses the button that the lesson offers. The offer can change before the page shows it. */
  private static void pressOffer(Browser browser, WebLab web) {
    await()
        .atMost(Duration.ofSeconds(90))
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              String offer =
                  web.lab.position().endsWith("?") ? "answer a" : web.lab.sidePanel().suggestion();
              assertThat(offer).as("%s", web.lab.sidePanel()).isNotEmpty();
              browser.click(offer);
            });
    awaitReply(browser);
  }

  private static void press(Browser browser, String button) {
    await()
        .atMost(Duration.ofSeconds(90))
        .ignoreExceptions()
        .untilAsserted(() -> browser.click(button));
    awaitReply(browser);
  }

  private static void type(Browser browser, String line) {
    browser.find("#line").sendKeys(line, Keys.ENTER);
    awaitReply(browser);
  }

  private static void awaitReply(Browser browser) {
    Browser.eventually(() -> assertThat(browser.text("#output")).doesNotEndWith("running …"));
  }
}
