// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.shell.web.Browser.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** An image, a number and a sentence, on the live page, in a class and on the site. */
@Tag("slow")
final class OwnMaterialTest {
  private static final String SENTENCE = "- It's \"<b>so</b>\"; # {a} \\ *n*";
  private static final String IMAGE =
      """
      <svg xmlns="http://www.w3.org/2000/svg" width="600" height="200">
      <circle cx="100" cy="100" r="80"/><circle cx="300" cy="100" r="80"/>
      <circle cx="500" cy="100" r="80" fill="red"/></svg>
      """;
  private static final String LESSON =
      """
      ---
      format: 6
      id: own
      title: Own material
      topology: none
      concepts: [quorum]
      sources: [Raft 5]
      ---
      ## One
      ![Three nodes, one dead](nodes.svg)
      ```ask id=share
      Which share is dead, if it is $\\frac{1}{n}$?
      answer: 33 % +- 1
      because: One of three.
      ```
      ```ask id=why
      Why do the others go on?
      answer: sentence
      because: They are a majority.
      ```
      """;

  @TempDir private Path folder;

  @Test
  void eachInterfaceShowsTheImageAndTakesTheAnswers() throws IOException {
    Files.writeString(folder.resolve("nodes.svg"), IMAGE);
    Files.writeString(folder.resolve("own.md"), LESSON);
    try (WebLab web = new WebLab(folder);
        Browser browser = Browser.withReducedMotion()) {
      web.ok("lesson site site own.md");
      browser.open(folder.resolve("site/lesson-own.html").toUri().toString());
      answerBoth(browser, "#ballots", "Type only the number");
      browser.find("#card-forward").click();
      browser.awaitText("#ballots", "1 of 1 right");

      web.ok("lesson start own.md");
      browser.open(web.acting);
      answerBoth(browser, "#output", "two meanings");

      web.ok("lesson start own --present");
      browser.open(web.looking);
      browser.find("#answer").sendKeys("33,5", Keys.ENTER);
      browser.awaitText("#ballots", "1 vote", "Your answer is 33,5");
      assertThat(web.ok("answer")).contains("The class said 33.5 %");
      browser.awaitText("#ballots", "The class discusses");
      assertThat(browser.errors())
          .as("only the refused number")
          .singleElement()
          .asString()
          .contains("/web/run");
    }
  }

  private static void answerBoth(Browser browser, String replies, String refusal) {
    browser.awaitText("#card-body", "Three nodes, one dead", "$\\frac{1}{n}$");
    eventually(() ->
        assertThat(browser.value("document.querySelector('.figure img')?.naturalWidth"))
            .isEqualTo("600"));
    browser.find("#answer").sendKeys("1,000", Keys.ENTER);
    browser.awaitText(replies, refusal);
    browser.find("#answer").clear();
    browser.find("#answer").sendKeys("33.5 %", Keys.ENTER);
    browser.awaitText(".ruling.right", "33.5", "32 to 34");
    browser.click("Continue");
    browser.find(".sentence #answer").sendKeys(SENTENCE);
    browser.click("Answer");
    browser.awaitText(".ruling", "Noted", SENTENCE);
  }
}
