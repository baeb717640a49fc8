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
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.card.Card;
import sandstore.lab.reply.JsonLines;
import sandstore.shell.view.PageState;
import tools.jackson.databind.JsonNode;

/** A presenter shows a lesson and the drill with the two keys of a remote. */
@Tag("slow")
final class PresenterTest {
  private static final String LESSON =
"""
---
format: 4
id: talk
title: A talk
topology: basic
nodes: 1
minutes: 1
concepts: [node]
sources: [GFS 2.3]
---
# A talk
## Files
<!-- show: nodes -->
<!-- mark: node node1 -->
This is the node.

<!-- card -->
<!-- mark: file /f1 -->
The oldest file is in the last row.
```lab
repeat --quiet 14 put --text x /f$i
stat /f14
```

<!-- card -->
```predict id=runs
Does the node run after a kill?
a) Yes.
b) No.
when: !node('node1').alive
right a: false
right b: true
because: A kill ends the process.
```
```try id=killed
Kill the node.
check killed: !node('node1').alive
```
```hint for=killed
1. kill node1
```
```solution for=killed
kill node1
```
""";

  private static final String MARK_IS_IN_SIGHT =
"""
[...document.querySelectorAll('#chunks .marked')].some(row => {
  const {x, y, height} = row.getBoundingClientRect();
  return row.contains(document.elementFromPoint(x + 9, y + height / 2));
})\
""";

  @TempDir private Path folder;

  @Test
  void aRemoteRevealsAndContinues() throws IOException {
    Files.writeString(folder.resolve("talk.md"), LESSON);
    try (Browser browser = Browser.withReducedMotion();
        WebLab web = new WebLab(folder)) {
      web.lab.showCards(true);
      web.ok("lesson start talk.md --present");
      browser.resize(1366, 768);
      browser.open(web.acting);
      followMarks(browser);
      predict(browser, web);
      lookBack(browser);
      web.ok("lesson quit; drill --seed 7 --present");
      browser.awaitText("#sketch", "You: node");
      forward(browser, "Reveal");
      browser.find(".ruling");
      forward(browser, "Continue");
      browser.awaitText("#card", "0 votes");
      vote(browser, web);
      forward(browser, "Reveal");
      browser.find(".tally .right");
      assertThat(browser.errors()).isEmpty();
    }
  }

  @Test
  void theVotesAppearAlsoIfThePageSeesTheirQuestionAfterThePollHasClosed() throws IOException {
    Files.writeString(folder.resolve("talk.md"), LESSON);
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      lab.showCards(true);
      lab.runOrThrow("lesson start talk.md --present");
      while (!lab.card().asks()) {
        lab.runOrThrow("next");
      }
      Card question = lab.card();
      LessonSection section = new LessonSection(lab);
      PageState page = new PageState(0);
      LessonSection.polls(lab).getFirst().vote("a phone", "b");
      section.update(page, question);

      lab.runOrThrow("answer");
      section.update(page, question);
      section.update(page, lab.card());

      assertThat(
              JsonLines.MAPPER
                  .valueToTree(page.whole())
                  .at("/lesson/card/tally")
                  .findValues("votes"))
          .map(JsonNode::asInt)
          .containsExactly(0, 1);
    }
  }

  private static void followMarks(Browser browser) {
    browser.find("#node1.marked");
    assertThat(browser.text("#logs") + browser.text("#chunks")).isEqualTo("LogsChunks");
    forward(browser, "Continue");
    browser.awaitText("#output", "f14");
    browser.awaitText("#chunks", "/f14");
    eventually(() -> assertThat(browser.value(MARK_IS_IN_SIGHT)).isEqualTo("true"));
    assertThat(browser.text("#output")).doesNotContain("oldest file");
  }

  private static void predict(Browser browser, WebLab web) {
    forward(browser, "Continue");
    browser.awaitText("#card", "0 votes");
    vote(browser, web);
    assertThat(browser.value("document.body.innerText"))
        .contains("node1 is the only node")
        .doesNotContain("/f14 #", "no faults", "Events");
    assertThat(browser.value("JSON.stringify(source.newest.view.lesson)"))
        .doesNotContain("counts", "votes", "ends the process");
    forward(browser, "Close the vote");
    browser.awaitText(".tally", "Yes. 0", "No. 2");
    forward(browser, "Show the next step");
    forward(browser, "Continue");
    browser.awaitText(".tally .right", "No.");
  }

  private static void lookBack(Browser browser) {
    browser.awaitText("#node1", "dead");
    for (String text : new String[] {"Kill the node", "after a kill"}) {
      browser.awaitReplies();
      browser.press(Keys.PAGE_UP);
      browser.awaitText("#card", text);
    }
    browser.awaitText("#signs", "the past");
    eventually(() -> assertThat(browser.text("#node1")).contains("node1").doesNotContain("dead"));
  }

  private static void vote(Browser browser, WebLab web) {
    LessonSection.polls(web.lab).get(0).vote("a phone", "b");
    LessonSection.polls(web.lab).get(0).vote("another phone", "b");
    browser.awaitText("#ballots", "2 votes");
  }

  private static void forward(Browser browser, String label) {
    browser.awaitReplies();
    browser.awaitText("#card-forward:enabled", label);
    browser.press(Keys.PAGE_DOWN);
  }
}
