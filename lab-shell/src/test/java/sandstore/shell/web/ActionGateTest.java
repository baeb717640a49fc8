// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.shell.web.Browser.eventually;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.interactions.Actions;
import sandstore.LongForm;
import sandstore.TestSize;

/** Each way to act on the live page, in each state of the page. Only the present acts. */
@Tag("slow")
final class ActionGateTest {
  /** Notes each line that the page sends, in {@code sent}. */
  private static final String SPY =
      """
      (window.sent = [], (send => source.fetch = (path, options) => {
        if (path === 'run') sent.push(JSON.parse(options.body).line);
        return send(path, options);
      })(source.fetch.bind(source)), 0)\
      """;

  private static final String AWAIT_HEALTH =
      "wait leader != '' && nodes.all(n, n.alive && n.leader == leader) within 60s";
  private static final String UNDO =
      "clock run; heal; start all; wait operations.invoked == operations.ok + operations.failed + operations.unknown within 60s; "
          + AWAIT_HEALTH;

  private static final String HOLD =
      "hold AppendEntries; put --text x /held --timeout 60s &; wait held.size() >= 2 within 30s";

  /**
   * One way to act.
   *
   * @param setUp the line that makes it possible
   * @param control a button that the page may leave out or disable; empty for a key or a drag
   * @param line the start of the command that it runs in the present
   */
  private record PageAction(
      String name, String setUp, String control, String line, Consumer<Browser> input) {
    static PageAction key(String key, String setUp, String line) {
      return new PageAction("the key " + key, setUp, "", line, browser -> browser.press(key));
    }

    static PageAction button(String selector, String setUp, String line) {
      return new PageAction(
          selector,
          setUp,
          selector + ":enabled",
          line,
          browser -> browser.find(selector + ":enabled").click());
    }

    static PageAction of(String name, String line, Consumer<Browser> input) {
      return new PageAction(name, "", "", line, input);
    }
  }

  private static final List<PageAction> ACTIONS =
      List.of(
          PageAction.key("f", "", "put "),
          PageAction.key("a", "cut node2 <-> node3", "heal"),
          PageAction.key("H", "", "clock stop"),
          PageAction.key("-", "", "clock run 1/"),
          PageAction.key(
              "N",
              "clock stop; put --text x /stepped &; wait held.size() > 0 within 30s",
              "clock step"),
          PageAction.button("#tools button", "", "put "),
          PageAction.button("#do-toggle", "", "clock stop"),
          PageAction.button("#next .pick", HOLD, "deliver "),
          PageAction.button("#next [aria-label^=Drop]", HOLD, "drop "),
          PageAction.button("#details .row button", "", "kill node3"),
          PageAction.of(
              "a node's key", "kill node3", browser -> browser.find("#node3").sendKeys("k")),
          PageAction.of(
              "a node's menu",
              "kill node3",
              browser -> browser.find("#node3").sendKeys(Keys.ENTER, "k")),
          PageAction.of(
              "a drag between nodes", "cut ", browser -> browser.swipe("#node2", "#node3")),
          PageAction.of("a drag down", "partition ", ActionGateTest::cutDown));

  /** All actions pass one gate. The short form takes one for each way to reach it. */
  private static final List<PageAction> CHOSEN =
      TestSize.of(Stream.of(0, 8, 11, 13).map(ACTIONS::get).toList(), ACTIONS);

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
  @LongForm
  void onlyThePresentActs() {
    try (Browser browser = Browser.withReducedMotion();
        WebLab web = new WebLab(folder)) {
      web.ok("up raft; " + AWAIT_HEALTH);
      // Each start of the server draws the whole run again, so the restarts come first.
      for (PageAction action : CHOSEN) {
        web.ok(action.setUp());
        withoutAConnection(browser, web, action);
        web.ok(UNDO);
      }
      for (PageAction action : CHOSEN) {
        web.ok(action.setUp());
        withTheReadOnlyKey(browser, web, action);
        inThePast(browser, web, action);
        inThePresent(browser, web, action);
        web.ok(UNDO);
      }
      aDoubleClickDropsOneMessage(browser, web);
      reconnect(browser, web);
    }
  }

  /** Selects a node, so that the details have its buttons. */
  private static void open(Browser browser, String address) {
    browser.open(address);
    browser.awaitText("#status", "leads");
    browser.value(SPY);
    browser.value("(select({kind: 'node', key: 'node3'}), 0)");
    browser.awaitText("#details", "node3: ");
  }

  private static boolean isOffered(Browser browser, PageAction action) {
    return action.control().isEmpty()
        || browser.value("!!document.querySelector('" + action.control() + "')").equals("true");
  }

  private static void withTheReadOnlyKey(Browser browser, WebLab web, PageAction action) {
    open(browser, web.looking);
    assertThat(isOffered(browser, action)).as(action.name()).isEqualTo(action.control().isEmpty());
    if (action.control().isEmpty()) {
      action.input().accept(browser);
    }
    assertThat(browser.value("[typeof runner, typeof actions, sent.length]"))
        .isEqualTo("[undefined, undefined, 0]");
  }

  private static void inThePast(Browser browser, WebLab web, PageAction action) {
    open(browser, web.acting);
    browser.press(" ");
    browser.awaitText("#signs", "the past");
    if (isOffered(browser, action)) {
      action.input().accept(browser);
      awaitOutput(browser, action, "is not possible: you look at the past");
    }
    assertThat(browser.values("sent")).as(action.name()).isEmpty();
  }

  private static void withoutAConnection(Browser browser, WebLab web, PageAction action) {
    open(browser, web.acting);
    eventually(() -> assertThat(isOffered(browser, action)).as(action.name()).isTrue());
    web.ok("serve stop");
    browser.awaitText("#problem", "not live", "serve web");
    action.input().accept(browser);
    eventually(() ->
        assertThat(browser.text("#output"))
            .as(action.name())
            .containsPattern("Nothing ran|no connection"));
    assertThat(browser.values("sent")).as(action.name()).isEmpty();
    web.ok("serve web");
  }

  private static void awaitOutput(Browser browser, PageAction action, String text) {
    eventually(() -> assertThat(browser.text("#output")).as(action.name()).contains(text));
  }

  private static void inThePresent(Browser browser, WebLab web, PageAction action) {
    open(browser, web.acting);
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
    web.ok(HOLD);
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
  private static void reconnect(Browser browser, WebLab web) {
    open(browser, web.acting);
    web.ok("serve stop");
    browser.awaitText("#problem", "not live", "serve web");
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
}
