// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.shell.web.Browser.eventually;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.interactions.Actions;

/** Each way to act on the live page, in each state of the page. Only the present acts. */
@Tag("slow")
final class ActionGateTest {
  /** Notes each line that the page sends, in {@code sent}. */
  private static final String SPY =
      """
      (window.sent = [], (send => source.fetch = (path, options) => {
        if (path === 'run') sent.push(JSON.parse(options.body).line);
        return send(path, options);
      })(source.fetch.bind(source)), 0)""";

  private static final String AWAIT_HEALTH =
      "wait leader != '' && nodes.all(n, n.alive && n.leader == leader) within 60s";
  private static final String UNDO = "clock run; heal; start all; " + AWAIT_HEALTH;

  /**
   * One way to act.
   *
   * @param control without the acting key, the page lacks this element; empty for a key or a drag
   * @param line the start of the command that it runs in the present
   */
  private record PageAction(String name, String control, String line, Consumer<Browser> input) {
    static PageAction key(String key, String line) {
      return new PageAction("the key " + key, "", line, browser -> browser.press(key));
    }

    static PageAction button(String id, String line) {
      return new PageAction(id, id, line, browser -> browser.find(id).click());
    }
  }

  private static final List<PageAction> ACTIONS =
      List.of(
          PageAction.key("f", "put "),
          PageAction.key("H", "clock stop"),
          PageAction.key("-", "clock run 1/"),
          PageAction.button("#tools button:enabled", "put "),
          new PageAction(
              "a node's key", "", "kill node3", browser -> browser.find("#node3").sendKeys("k")),
          new PageAction(
              "a node's menu",
              "",
              "kill node3",
              browser -> browser.find("#node3").sendKeys(Keys.ENTER, "k")),
          new PageAction(
              "a drag between nodes", "", "cut ", browser -> browser.swipe("#node2", "#node3")),
          new PageAction("a drag down", "", "partition ", ActionGateTest::cutDown));

  @TempDir Path folder;

  private static void cutDown(Browser browser) {
    Rectangle box = browser.find("#node2").getRect();
    new Actions(browser.driver)
        .moveToElement(browser.find("#node2"), box.getWidth() / 3, box.getHeight() / 2 + 4)
        .clickAndHold()
        .moveByOffset(0, 150)
        .release()
        .perform();
  }

  @Test
  void onlyThePresentActs() {
    try (Browser browser = Browser.withReducedMotion();
        WebLab web = new WebLab(folder)) {
      web.ok("up raft; " + AWAIT_HEALTH);
      for (PageAction action : ACTIONS) {
        open(browser, web.acting);
        inThePast(browser, action);
        inThePresent(browser, action);
        web.ok(UNDO);
      }
      aDoubleClickDropsOneMessage(browser, web);
      withoutAConnection(browser, web);
      withTheReadOnlyKey(browser, web);
    }
  }

  private static void open(Browser browser, String address) {
    browser.open(address);
    browser.awaitText("#status", "no faults");
    browser.value(SPY);
  }

  /** Forgets the replies and all that an input has left open. */
  private static void clear(Browser browser) {
    browser.value("(menu.close(), runner?.run('clear'), 0)");
    browser.awaitReplies();
    browser.value("(sent.length = 0, document.activeElement.blur(), select(undefined), 0)");
  }

  private static void inThePast(Browser browser, PageAction action) {
    browser.find("#play").click();
    browser.awaitText("#signs", "the past");
    browser.value("(document.activeElement.blur(), 0)");
    action.input().accept(browser);
    awaitOutput(browser, action, "is not possible: you look at the past");
    assertThat(browser.values("sent")).as(action.name()).isEmpty();
    clear(browser);
  }

  private static void awaitOutput(Browser browser, PageAction action, String text) {
    eventually(() -> assertThat(browser.text("#output")).as(action.name()).contains(text));
  }

  private static void inThePresent(Browser browser, PageAction action) {
    eventually(() -> assertThat(browser.text("#signs")).doesNotContain("the past"));
    action.input().accept(browser);
    awaitOutput(browser, action, "› " + action.line());
    browser.awaitReplies();
    assertThat(browser.values("sent"))
        .as(action.name())
        .singleElement()
        .asString()
        .startsWith(action.line());
  }

  private static void aDoubleClickDropsOneMessage(Browser browser, WebLab web) {
    open(browser, web.acting);
    web.ok("hold AppendEntries; mkdir /held --timeout 60s &");
    web.ok("wait held.size() == 2 within 30s");
    browser.find("#next li:nth-child(2) .pick");
    browser.doubleClick("#next [aria-label^=Drop]");
    browser.awaitText("#output", "› drop ");
    // A line that is typed afterwards is sent after any line of the second click.
    browser.find("#line").sendKeys("held", Keys.ENTER);
    browser.awaitText("#output", "› held");
    assertThat(browser.values("sent")).hasSize(2);
    web.ok(UNDO);
  }

  /** The page keeps its moment, because the cluster is the same. */
  private static void withoutAConnection(Browser browser, WebLab web) {
    open(browser, web.acting);
    web.ok("serve stop");
    browser.awaitText("#problem", "not live", "serve web");
    for (PageAction action : ACTIONS) {
      int before = refusals(browser);
      action.input().accept(browser);
      eventually(() -> assertThat(refusals(browser)).as(action.name()).isGreaterThan(before));
      browser.value("(menu.close(), $('line').value = '', document.activeElement.blur(), 0)");
    }
    browser.find("#line").sendKeys("kill node3", Keys.ENTER);
    browser.awaitText("#output", "Nothing ran: the page has no connection");
    assertThat(browser.values("sent")).isEmpty();

    browser.find("#play").click();
    browser.awaitText("#signs", "the past");
    web.ok("serve web");
    browser.awaitText("#problem", "connected again", "the same cluster");
    browser.find("#back").click();
    browser.awaitText("#says", "Event e");
    assertThat(browser.text("#signs")).contains("the past");

    web.ok("serve stop");
    browser.awaitText("#problem", "not live");
    web.ok("down; up; serve web");
    browser.awaitText("#problem", "started again");
    browser.awaitText("#says", "its moments are gone");
  }

  private static int refusals(Browser browser) {
    return browser.text("#output").split("Nothing ran", -1).length;
  }

  private static void withTheReadOnlyKey(Browser browser, WebLab web) {
    open(browser, web.looking);
    for (PageAction action : ACTIONS) {
      if (action.control().isEmpty()) {
        action.input().accept(browser);
      } else {
        assertThat(browser.text(action.control())).as(action.name()).isEqualTo("null");
      }
    }
    web.ok("mkdir /later");
    browser.awaitText("#logs", "/later");
    assertThat(browser.values("sent")).isEmpty();
  }
}
