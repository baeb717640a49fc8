// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;
import sandstore.LongForm;
import sandstore.TestNodes;

/** A learner breaks and repairs a real cluster in Chromium, without typing a command. */
@Tag("slow")
@LongForm
final class PageTouchTest {
  private static final String EQUAL_LOGS =
      "wait underReplicated == 0 && nodes.all(n, n.commitIndex == node(leader).lastIndex) within 60s";

  @TempDir Path folder;

  @Test
  void storesBreaksAndRepairs() {
    try (Browser browser = Browser.withReducedMotion();
        WebLab web = new WebLab(TestNodes.withoutElections(folder))) {
      web.ok("up raft");
      browser.resize(1366, 768);
      browser.open(web.acting);
      browser.click("Write a file");
      browser.awaitText("#chunks", "/file1", "■■■");
      web.ok(EQUAL_LOGS);
      act(browser, "#node1", "kill node1", "node1 is dead");
      act(browser, "#node3", "elect node3", "node3 leads");
      act(browser, "#node1", "start node1", "all 3 nodes run");
      web.ok(EQUAL_LOGS);
      diverge(browser);
      repair(browser);
      web.ok("skew node1 +5s");
      browser.click("Heal all");
      browser.find("#do-heal:disabled");
      deliver(browser);
      turnPages(browser, web);
      assertThat(browser.errors()).isEmpty();
    }
  }

  private static void act(Browser browser, String object, String command, String state) {
    browser.find(object).click();
    browser.click(command);
    browser.press(Keys.ESCAPE);
    browser.awaitText("#headline", state);
  }

  /** The cut runs down between the lifelines of node2 and node3. */
  private static void diverge(Browser browser) {
    WebElement node3 = browser.find("#node3");
    new Actions(browser.driver)
        .moveToElement(node3, -node3.getRect().getWidth() / 2, node3.getRect().getHeight() + 4)
        .clickAndHold()
        .moveByOffset(0, 100)
        .release()
        .perform();
    browser.awaitText("#nodes", "2 of 3, quorum", "1 of 3, no quorum");
    act(browser, "#node3", "mkdir /dir1", "");
    browser.awaitText("#story", "in 1 of 3 logs");
    act(browser, "#node2", "elect node2", "node3 is cut off");
    browser.awaitText("#logs", "≠ mkdir /dir1");
    browser.click("Heal all");
    browser.awaitText("#logs", "≠ mkdir /dir1╳t2");
    browser.find("#logs .scroll").sendKeys(Keys.ARROW_UP);
    browser.awaitText("#details", "Entr", " of term ");
  }

  private static void repair(Browser browser) {
    browser.find(".copy").click();
    browser.click("corrupt node1");
    assertThat(browser.text("#output")).doesNotContain("corrupt");
    browser.click("Yes, corrupt");
    browser.awaitText("#output", "flipped");
    browser.click("scrub now node1");
    browser.awaitText("#events", "chunk 0 of /file1 is damaged");
    browser.awaitText("#chunks", "3 copies, repaired");
  }

  private static void deliver(Browser browser) {
    browser.find("#line").sendKeys("hold raft", Keys.ENTER);
    browser.awaitText("#output", "held from now on");
    browser.click("Write a file");
    browser.find("#next .pick").sendKeys(Keys.ENTER);
    browser.awaitText("#output", "delivered");
    browser.click("Release messages");
    browser.press(Keys.ESCAPE);
    browser.awaitText("#story", "/file2", "committed → OK");
  }

  private static void turnPages(Browser browser, WebLab web) {
    web.ok("repeat --quiet 80 cp /file2 /copy$i");
    browser.click("Chunks");
    browser.awaitText("#picture", "Rows 1 to 80 of 82");
    browser.click("Next rows");
    browser.awaitText("#picture", "Rows 81 to 82", "/file1");
  }
}
