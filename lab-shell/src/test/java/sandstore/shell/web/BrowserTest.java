// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.shell.web.Browser.eventually;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.interactions.Actions;
import sandstore.LongForm;
import sandstore.TestNodes;
import sandstore.gateway.http.HttpListener;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.PageState;
import sandstore.shell.view.network.ClusterSection;
import sandstore.wire.NodeId;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A real browser uses the page of a real cluster. */
@Tag("slow")
@LongForm
final class BrowserTest {
  private static final String MARKUP = "<img src=x onerror=alert(1)>\"&amp;\\n";
  private static final String RIGHT_TO_LEFT = Character.toString(0x202e);

  @TempDir Path folder;

  @Test
  void aUserBreaksTheClusterLooksBackAndSendsTheReplay() throws IOException {
    try (Browser browser = new Browser();
        WebLab web = new WebLab(TestNodes.withoutElections(folder))) {
      browser.open(web.acting);
      browser.awaitText("#picture", "No cluster is up");
      assertThat(browser.driver.getCurrentUrl()).endsWith("/web");
      web.ok("up raft; transfer node1");
      storeMarkup(browser, web);
      killAndCut(browser, web);
      lookBack(browser, web);
      openReplay(browser, web);
      assertThat(browser.errors()).singleElement().asString().contains("/web/run", "400");
    }
  }

  private static void storeMarkup(Browser browser, WebLab web) {
    web.ok("put --text '</script><b>secret" + RIGHT_TO_LEFT + "' '/" + MARKUP + "'");
    browser.awaitText("#events", MARKUP, "</script><b>secret<U+202E>");
    browser.find("#line").sendKeys("chun", Keys.TAB);
    eventually(() -> assertThat(browser.value("$('line').value")).isEqualTo("chunks "));
    browser.find("#line").clear();
    browser.find("#line").sendKeys("ls /; put /etc/passwd /p", Keys.ENTER);
    browser.awaitText("#output", MARKUP, "refused: ", "cannot use a local file outside");
    browser.click("Chunks");
    browser.awaitText("#picture", MARKUP, "■■■", "all data survives", "(needs 2 of 3 voters)");
    assertThat(browser.value("document.images.length")).isEqualTo("0");
    browser.click("Overview");
  }

  private static void killAndCut(Browser browser, WebLab web) {
    web.ok("wait node('node2').lastIndex == node('node1').lastIndex"); // or node3 would refuse its
    // vote
    browser.awaitText("#status", "node1 leads");
    browser.find("#node1").click();
    browser.click("kill node1");
    browser.press(Keys.ESCAPE);
    browser.awaitText("#node1", "dead");
    web.ok("elect node2");
    browser.awaitText("#status", "node2 leads");
    browser.awaitText("#votes", "won by", "2 of 3 votes");
    web.ok("note '</script> the new leader'");
    new Actions(browser.driver)
        .dragAndDrop(browser.find("#node1"), browser.find("#node2"))
        .perform();
    browser.awaitText("#status", "cut");
    assertThat(web.lab.view().rule(NodeId.of(1), NodeId.of(2)))
        .hasValueSatisfying(rule -> assertThat(rule.getCut()).isTrue());
  }

  private static void lookBack(Browser browser, WebLab web) throws IOException {
    browser.click("Look back");
    long paused = assertSameAsTerminal(browser, web);
    browser.click("Earlier");
    eventually(() -> assertThat(assertSameAsTerminal(browser, web)).isLessThan(paused));
    // Both clicks at once: the page goes on by itself after two seconds.
    browser.value("$('walk').click(), $('play').click()");
    browser.awaitText("#says", "Step 1 of");
    int steps = Integer.parseInt(browser.value("player.walk.length"));
    StringBuilder story = new StringBuilder();
    for (int i = 0; i < steps; i++) {
      story.append(browser.value("player.step(1).then(() => player.moment.says)"));
      assertSameAsTerminal(browser, web);
    }
    assertThat(story).contains("starts an election", "voted for", "sent RequestVote");
  }

  /** Compares the page with the terminal's view after the same event, and returns that event. */
  private static long assertSameAsTerminal(Browser browser, WebLab web) throws IOException {
    ObjectMapper json = new ObjectMapper();
    JsonNode moment = json.readTree(browser.value("JSON.stringify(player.moment)"));
    ClusterView view = web.lab.timeline().orElseThrow().viewAt(moment.path("e").asLong());
    PageState fresh = new PageState(0);
    new ClusterSection().update(fresh, view, 0);
    json.readTree(PageJson.line(fresh.whole()))
        .properties()
        .forEach(section ->
            assertThat((Object) moment.path("view").path(section.getKey()))
                .isEqualTo(section.getValue()));
    for (NodeView node : view.nodes().values()) {
      JsonNode shown = moment.at("/view/nodes/" + node.id());
      assertThat(
              Stream.of("term", "lastIndex", "commitIndex", "appliedIndex", "chunks")
                  .map(field -> shown.path(field).asLong()))
          .containsExactly(
              node.term(),
              node.lastIndex(),
              node.commitIndex(),
              node.appliedIndex(),
              node.chunks());
      assertThat(shown.path("state").asString()).isEqualTo(NodeSymbol.word(node));
    }
    return moment.path("e").asLong();
  }

  private void openReplay(Browser browser, WebLab web) throws IOException {
    String second = browser.value("source.marks.find(mark => mark.kind === 'note').t / 1000");
    assertThat(web.ok("export run.html; export bare.html --no-contents"))
        .contains("your notes", "no contents");
    browser.open("about:blank");
    browser.setOffline(true);
    browser.open(folder.resolve("run.html").toUri() + "#t=" + second);
    browser.awaitText("#says", "✎ </script> the new leader");
    browser.awaitText("#node1", "dead");
    browser.awaitText("#events", MARKUP, "secret");
    assertSameAsTerminal(browser, web);
    assertFitsSmallWindows(browser);
    Map.of("Logs", "put /", "Links", "all links work", "Metrics", "Operations done")
        .forEach((view, text) -> {
          browser.click(view);
          browser.awaitText("#picture", text);
        });
    browser.click("Messages");
    browser.awaitText("#messages", "vote for me?");
    browser.click("Play");
    browser.awaitText("#status", "cut");
    assertThat(
            browser.value(
                "performance.getEntriesByType('resource').length + document.images.length"))
        .isEqualTo("0");
    assertThat(ReplayFileTest.data(folder.resolve("bare.html")))
        .contains("onerror")
        .doesNotContain("secret", folder.toString(), WebLab.key(web.acting), "127.0.0.1");
  }

  /** The sizes of a phone, and of the frame in a blog. */
  private static void assertFitsSmallWindows(Browser browser) {
    for (int width : List.of(390, 700)) {
      browser.resize(width, 720);
      browser.value("scrollTo(0, 0)");
      browser.awaitInSight("#play");
    }
    browser.resize(1280, 900);
    browser.find("#marks [tabindex='0']").sendKeys(Keys.ARROW_LEFT);
    assertThat(browser.value("document.activeElement.matches('#marks [tabindex=\"-1\"]')"))
        .isEqualTo("true");
  }

  @Test
  void aClassAnswersOnItsPhones() throws IOException {
    Files.writeString(
        folder.resolve("poll.md"),
"""
---
format: 2
id: poll
title: A poll
topology: basic
nodes: 1
minutes: 1
concepts: [node]
sources: [GFS 2.3]
---
# A poll

## A text

Read this first.

## One question

```predict id=size
How many nodes are `<there>`?
a) One.
b) Two.
when: true
right a: nodes.size() == 1
right b: false
because: The status shows it.
```

```try id=made
Make a folder.
check made: seen('OperationOk', event.path == '/x')
```

```hint for=made
1. mkdir /x
```

```solution for=made
mkdir /x
```
""");
    try (Browser browser = new Browser();
        WebLab web = new WebLab(folder)) {
      web.ok("lesson start poll.md --present");
      browser.resize(390, 400);
      browser.open(web.links("serve web --bind 127.0.0.1 --port 0").get(0));
      browser.awaitText("#lesson", "Read this first.");
      browser.value("scrollTo(0, 10000)");
      web.ok("next");
      browser.awaitText("#card", "<there>", "0 votes");
      browser.awaitInSight("#card");
      browser.awaitText("#lesson h2", "One question");
      browser.awaitText("#headline", "node1 is the only node");
      assertThat(browser.driver.getCurrentUrl()).startsWith("https:");
      assertThat(browser.find("#console").isDisplayed()).isFalse();
      browser.click("b)");
      browser.awaitText("#card", "Your answer is b", "1 vote");
      String vote =
          "POST /web/answer?choice=a&voter=another-phone&poll="
              + LessonSection.polls(web.lab).get(0).id();
      assertThat(WebLab.send(web.looking, vote, WebLab.key(web.looking))).contains("200 OK");
      assertThat(WebLab.send(web.looking, vote, WebLab.key(web.looking)))
          .contains("already answered");
      browser.awaitText("#card", "2 votes");
      assertThat(browser.value("JSON.stringify(source.newest)"))
          .doesNotContain("counts", "status shows");
      assertThat(web.ok("answer")).contains("1 of 2");
      browser.awaitText(".checklist .open", "made");
      web.ok("mkdir /x");
      browser.awaitText(".checklist .ticked", "made");
      browser.resize(1000, 640);
      eventually(() -> assertThat(browser.find("#lesson").getSize().height).isGreaterThan(140));
    }
  }

  @Test
  @Tag("faces")
  void theViewsShowRareStates() {
    try (Browser browser = new Browser();
        WebLab web = new WebLab(folder)) {
      browser.open(web.acting);
      web.ok("up raft --pace slow; transfer node1; cut node2 -> node3");
      browser.awaitText("#messages .link", "cut");
      browser.click("Links");
      browser.awaitText("#faults", "node2 → node3: cut");
      browser.find(".link [marker-end]");
      browser.swipe("#node2", "#node3");
      browser.awaitText("#output", "heal node2 <-> node3", "healed");
      web.ok("invariants");
      browser.awaitText("#status", "invariants: I1");
      browser.click("Metrics");
      browser.awaitText("#picture", "Operation timep50 –");
      web.ok("hold AppendEntries; mkdir /a &");
      browser.click("Messages");
      browser.find("#messages .hop.held[data-link='node1>node2']");
      assertThat(browser.errors()).isEmpty();
    }
  }

  @Test
  @Tag("faces")
  void eightWindowsWorkAndAnotherSiteIsRefused() throws IOException {
    try (Browser browser = new Browser();
        WebLab web = new WebLab(folder);
        var other =
            new HttpListener(
                new InetSocketAddress("127.0.0.1", 0),
                Optional.empty(),
                Duration.ofSeconds(15),
                exchange ->
                    exchange
                        .set("content-security-policy", "")
                        .send(
                            200,
                            "text/html",
                            ("<iframe src='" + web.acting + "'></iframe>")
                                .getBytes(StandardCharsets.UTF_8)))) {
      browser.open("http://127.0.0.1:" + other.port());
      assertThat(browser.errors()).anyMatch(error -> error.contains("frame-ancestors"));
      long lines = web.lab.lineCount();
      assertThat(
              browser.value(
                  "fetch('%s/run', {method: 'POST', body: 'up', headers: {authorization: 'Bearer %s'}}).catch(() => 'refused')"
                      .formatted(web.acting.replaceFirst("#.*", ""), WebLab.key(web.acting))))
          .isEqualTo("refused");
      assertThat(web.lab.lineCount()).isEqualTo(lines);
      browser.open(web.acting + "0");
      browser.awaitText("#problem", "the key is missing or wrong");
      List<String> windows = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        windows.add(browser.driver.switchTo().newWindow(WindowType.WINDOW).getWindowHandle());
        browser.open(web.looking);
        browser.awaitText("#status", "no cluster");
      }
      web.ok("up basic");
      for (String window : windows) {
        browser.driver.switchTo().window(window);
        browser.awaitText("#status", "node1 leads");
      }
      web.ok("serve stop");
      browser.awaitText("#problem", "not live");
      web.ok("serve web; kill node1");
      browser.awaitText("#node1", "dead");
    }
  }
}
