// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import sandstore.LongForm;
import sandstore.lab.CommandSource;
import sandstore.lab.card.Card;

/** A learner takes the first lesson in a browser, behind a proxy. */
@Tag("slow")
final class LessonPageTest {
  @TempDir private Path folder;

  @Test
  @LongForm
  void theActingKeyTakesAWholeLesson() throws IOException {
    try (Browser browser = Browser.withReducedMotion();
        WebLab web = new WebLab(folder);
        PrefixProxy proxy = new PrefixProxy(web.acting)) {
      browser.open(proxy.link());
      press(browser, "Course");
      press(browser, "First steps");
      browser.find(".checklist .open");
      browser.find("#node1").click();
      browser.find(".checklist .ticked");
      browser.awaitText("#details", "node1: ");
      press(browser, "Continue");
      press(browser, "Hint");
      browser.awaitText("#output", "stores the text hello");
      assertThat(browser.text("#card")).contains("/hello").doesNotContain("in grey", "in-page");
      type(browser, "kill follower");
      browser.awaitText("#lesson", "This step needs all nodes");
      while (!web.lab.card().actions().contains("solution")) {
        pressOffer(browser, web);
      }
      press(browser, "Solution");
      browser.awaitText("#output", "put --text mine /alone");
      assertThat(browser.text("#lesson")).as("what viewers get").doesNotContain("--text mine");
      type(browser, "kill follower; put --text mine /alone; start all");
      finish(browser, web);
      press(browser, "Continue");
      browser.awaitText("#course .done", "First steps");
      browser.find("#more-sections").click();
      press(browser, "Find the damage");
      browser.awaitText("#card", "known now: 0", "rule kept: read no file");
      type(browser, "scrub now");
      finish(browser, web);

      type(browser, "lesson quit; drill");
      press(browser, "a)");
      browser.find(".ruling");
      press(browser, "Quit");
      assertThat(web.lab.card().isEmpty()).isTrue();
    }
  }

  private static void finish(Browser browser, WebLab web) {
    while (web.lab.card().kind() != Card.Kind.END) {
      pressOffer(browser, web);
    }
    Browser.eventually(() -> assertThat(browser.value("lesson.card.kind")).isEqualTo("end"));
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
      assertThat(web.lab.position()).matches("detective 2/\\d+ \\?");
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
            .containsPattern("only play the lab's own lessons|is refused over the network");
      }
    }
  }

  @Test
  void thePageStartsALessonThatThePromptHasStartedOnce() throws IOException {
    try (WebLab web = new WebLab(folder)) {
      CommandSource page = new CommandSource(folder, CommandSource.Access.PAGE, reply -> {});
      assertThat(web.lab.runFrom(page, "lesson start mine").status()).isEqualTo(2);
      web.ok("lesson new mine");
      web.ok("lesson start mine.md; lesson quit");
      Files.delete(web.lab.settings().workingFolder().resolve("mine.md"));
      assertThat(web.lab.runFrom(page, "lesson start mine").status()).isZero();
      assertThat(web.lab.position()).startsWith("mine ");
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
        .untilAsserted(() -> {
          Card card = web.lab.card();
          String offer =
              card.asks() ? "a)" : card.onward().isEmpty() ? card.suggestion() : "Continue";
          if (offer.isEmpty() && web.lab.view().clock().isStopped()) {
            offer = "Release";
          }
          assertThat(offer).as("%s", card).isNotEmpty();
          assertThat(browser.text("#card .heading span")).startsWith(card.number() + " of");
          browser.click(offer);
        });
    browser.awaitReplies();
  }

  private static void press(Browser browser, String button) {
    await()
        .atMost(Duration.ofSeconds(90))
        .ignoreExceptions()
        .untilAsserted(() -> browser.click(button));
    browser.awaitReplies();
  }

  private static void type(Browser browser, String line) {
    browser.find("#line").sendKeys(line, Keys.ENTER);
    browser.awaitReplies();
  }
}
