// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.shell.web.Browser.eventually;

import com.google.common.collect.Iterables;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import sandstore.OnProcesses;
import sandstore.lab.view.NodeView;
import sandstore.shell.view.Moment;
import sandstore.wire.NodeId;

/** A learner stops, steps and slows down a real cluster in Chromium. */
@Tag("slow")
@OnProcesses
final class PageClockTest {
  private static final int MAX_STEPS = 60;

  @TempDir Path folder;

  @Test
  void anEntryOnOneFollowerSurvivesItsLeader() {
    try (Browser browser = Browser.withReducedMotion();
        WebLab web = new WebLab(folder)) {
      browser.resize(1366, 768);
      browser.open(web.acting);
      // The client's session and the registrations are log entries too, so they come first.
      web.ok("up raft; put --text first /first");
      eventually(() ->
          assertThat(
                  Moment.live(web.lab).newest(100, 100_000, at -> at.event().hasMemberRegistered()))
              .extracting(at -> at.event().getMemberRegistered().getNode())
              .contains("node1", "node2", "node3"));
      web.ok(
          "wait underReplicated == 0 && nodes.all(n, n.commitIndex == node(leader).lastIndex) within 60s");
      browser.find("#do-toggle:enabled");
      browser.press("H");
      browser.awaitText("#signs", "clock stopped");
      browser.awaitText("#prompt", "clock stopped");
      commitByKeys(browser, web);
      typeAWord(browser);
      lookBack(browser, web);
      catchAMessage(browser);
      watchWithoutControls(browser, web);
      assertThat(browser.errors()).isEmpty();
    }
  }

  private static void commitByKeys(Browser browser, WebLab web) {
    awaitDrawn(browser, web);
    act(browser, web, "B", "clock bookkeeping on");
    stepUntil(browser, web, () -> browser.text("#next").contains("Only heartbeats"));
    act(browser, web, "f", "put --text hello /file1");
    stepUntil(browser, web, () -> awaitMessages(browser).contains("AppendEntries"));
    browser.awaitText("#logs", "put /file1");
    NodeView leader = web.lab.view().leaders().get(0);
    NodeId follower = Iterables.getLast(web.lab.view().nodeIds(node -> !node.leads()));
    long entry = leader.lastIndex();

    select(browser, Keys.ARROW_DOWN, "AppendEntries " + leader.id() + " → " + follower);
    act(browser, web, "d", "clock step " + leader.id());
    eventually(() ->
        assertThat(web.lab.view().nodeIds(node -> node.lastIndex() == entry))
            .containsExactlyInAnyOrder(leader.id(), follower));

    select(browser, Keys.ARROW_RIGHT, "★");
    act(browser, web, "k", "kill " + leader.id());
    browser.awaitText("#next", "election timeout of " + follower);
    assertThat(web.lab.view().nodeIds(node -> node.commitIndex() >= entry)).isEmpty();

    stepUntil(
        browser, web, () -> web.lab.view().hasNode(follower, node -> node.commitIndex() >= entry));
    browser.awaitText("#status", follower + " leads");
    browser.driver.findElement(
        By.xpath(
            "//*[@role='option'][contains(., '"
                + entry
                + " put /file1')]//*[contains(@class, 'committed')]"));
    browser.awaitInSight("#controls");
  }

  /**
   * Its first letter is the key that writes a file. All keys come in one task, so no time passes
   * between them.
   */
  private static void typeAWord(Browser browser) {
    browser.value(
        "[...'fa'].forEach(key => document.body.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true})))");
    assertThat(browser.value("$('line').value")).isEqualTo("fa");
    browser.value(
        "(performance.clearResourceTimings(), $('line').value = '', [...'jobs'].forEach(key => document.execCommand('insertText', false, key)), $('run').click())");
    browser.awaitText("#output", "› jobs");
    eventually(() ->
        assertThat(
                browser.value(
                    "performance.getEntriesByType('resource').map(request => request.name)"))
            .contains("/web/run")
            .doesNotContain("complete?line=j"));
    assertThat(browser.text("#output")).doesNotContain("/file2");
    browser.press(Keys.ESCAPE);
  }

  private static void lookBack(Browser browser, WebLab web) {
    browser.press(",");
    browser.awaitText("#signs", "the past", "clock stopped");
    browser.press("H");
    browser.awaitText("#output", "you look at the past");
    assertThat(web.lab.view().clock().isStopped()).isTrue();
    browser.press("l");
    browser.find("#do-toggle:enabled");
  }

  private static void catchAMessage(Browser browser) {
    browser.press("+");
    browser.awaitText("#output", "job 1 ");
    browser.press("--");
    browser.awaitText("#signs", "clock at 1/30");
    // On a busy machine, a message can arrive before the clock stops. The next heartbeat is another
    // chance.
    eventually(() -> {
      browser.value("(menu.close(), runner.run('clock run 1/30'))");
      browser.awaitText("#signs", "clock at 1/30");
      browser.find(".hop[data-message]");
      browser.value(
          "document.querySelector('.hop[data-message]')?.dispatchEvent(new PointerEvent('pointerdown'))");
      assertThat(browser.value("menu.open && actions.selected()")).contains("drop ");
    });
    browser.awaitText("#signs", "clock stopped");
    browser.click("drop ");
    browser.awaitText("#output", "dropped");
  }

  private void watchWithoutControls(Browser browser, WebLab web) {
    web.ok("export run.html");
    browser.resize(390, 720);
    for (String address : List.of(web.looking, folder.resolve("run.html").toUri() + "#t=9999")) {
      browser.open(address);
      browser.awaitText("#signs", "clock stopped");
      browser.awaitText("#next", "What can happen next");
      assertThat(browser.value("document.querySelectorAll('#clock button, #next button').length"))
          .isEqualTo("0");
      assertThat(browser.value("document.documentElement.scrollWidth <= innerWidth"))
          .isEqualTo("true");
    }
  }

  /** Waits until a message is listed, and returns the texts of all. */
  private static String awaitMessages(Browser browser) {
    browser.find("#next .pick");
    return browser.value("[...$('next').querySelectorAll('.pick')].map(row => row.textContent)");
  }

  private static void select(Browser browser, Keys arrow, String text) {
    eventually(() -> {
      browser.press(arrow);
      assertThat(browser.text(":focus")).contains(text);
    });
  }

  private static void act(Browser browser, WebLab web, String key, String line) {
    browser.press(key);
    browser.awaitText("#output", "› " + line);
    awaitDrawn(browser, web);
  }

  private static void stepUntil(Browser browser, WebLab web, BooleanSupplier done) {
    for (int step = 0; !done.getAsBoolean(); step++) {
      assertThat(step).as(() -> browser.text("#output")).isLessThan(MAX_STEPS);
      browser.press("N");
      awaitDrawn(browser, web);
      assertThat(browser.text("#sentence")).containsIgnoringCase(web.lab.view().clock().sentence());
    }
  }

  private static void awaitDrawn(Browser browser, WebLab web) {
    eventually(() ->
        assertThat(
                browser.value(
                    "actions.pending > 0 || $('output').textContent.endsWith('running …')"))
            .isEqualTo("false"));
    long order = web.lab.timeline().orElseThrow().last();
    eventually(() ->
        assertThat(Long.parseLong(browser.value("document.body.dataset.event")))
            .isGreaterThanOrEqualTo(order));
  }
}
