// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import sandstore.RequiredTool;

/** Reads a lesson of the site in a browser, as its cards say, and notes what is wrong. */
final class SiteReader {
  private static final Path AXE = Path.of("../.ci/node_modules/axe-core/axe.min.js");

  /** Waits until the page has drawn the card and the picture that follow the last input. */
  private static final String SETTLE =
      """
      return new Promise(done => {
        const wait = () => typeof runner === 'object' && source.newest.view.lesson && !runner.isLoading
          ? (draw(), requestAnimationFrame(() => done())) : setTimeout(wait, 5);
        setTimeout(wait);
      });\
      """;

  static final Path CHECK = Path.of("src/test/resources/sandstore/shell/web/card-check.js");

  /** The recorded data of the present card. */
  static final String RECORDED = "source.lesson.cards[lesson.card.number - 1]";

  /** All that a reload must keep. */
  private static final String SHOWN =
      "[location.hash, ...['card-body', 'steps', 'nodes', 'output'].map(id => $(id)?.textContent)].join('\\n')";

  final List<String> problems = new ArrayList<>();
  private final Browser browser;
  private final Set<String> audited = new HashSet<>();
  String place = "";
  private String file = "";

  /** The box of the row of nodes on the first card that has one. */
  private String nodeRow = "";

  SiteReader(Browser browser) {
    this.browser = browser;
  }

  void settle() {
    browser.find("main:not([hidden]) #card-body"); // a click may have begun to load another page
    var unused = browser.run(SETTLE);
  }

  void press(String selector, int index) {
    browser.driver.findElements(By.cssSelector(selector)).get(index).click();
    settle();
  }

  int count(String selector) {
    return Integer.parseInt(browser.value("document.querySelectorAll('" + selector + "').length"));
  }

  void note(String problem) {
    problems.add(place + ": " + problem);
  }

  /** Reloads the page, which must show the same afterwards. */
  void reload() {
    String before = browser.value(SHOWN);
    browser.driver.navigate().refresh();
    settle();
    assertThat(browser.value(SHOWN)).as(place + ", after a reload").isEqualTo(before);
  }

  /** Does the task, or takes the first choice, or else continues. */
  void advance() {
    if (count("#moves.open") > 0) {
      new TaskReader(this, browser).solve();
    } else {
      press(count(".choices button:enabled") > 0 ? ".choices button" : "#card-forward", 0);
    }
  }

  /**
   * Reads all cards from the first, and tries each wrong move. Each verdict, and the score on the
   * last card and on the map, must agree with the given answers.
   */
  void read(Path page, boolean rightAnswers) {
    nodeRow = "";
    file = String.valueOf(page.getFileName());
    openFromTheMap(page);
    int questions = 0;
    while (!look().equals("end")) {
      if (count(".ruling") > 0 && count(rightAnswers ? ".ruling.right" : ".ruling.wrong") == 0) {
        note(browser.text(".ruling"));
      }
      if (browser.value("$('output').textContent").contains("noted:")) {
        note("it shows an answer that is not the reader's");
      }
      if (count("#moves.open") > 0) {
        TaskReader task = new TaskReader(this, browser);
        task.tryWrongMoves();
        task.solve();
      } else if (count(".choices button:enabled") > 0) {
        browser.press(browser.value("lesson.card.choices[" + choice(rightAnswers) + "].letter"));
        settle();
        reload();
        questions++;
      } else {
        typeTheLooks();
        press("#card-forward", 0);
      }
    }
    assertThat(browser.text("#card-body")).contains("lesson start ");
    String score = "%s of %s right".formatted(rightAnswers ? questions : 0, questions);
    assertThat(browser.text("#ballots")).as(place).contains(questions == 0 ? "" : score);
    browser.find("#card-forward").click();
    browser.awaitText("#lessons [href=\"" + file + "\"]", "done", questions == 0 ? "" : score);
    if (browser.isChromium()) {
      problems.addAll(browser.errors());
    }
  }

  /** Opens a lesson from the map, and retakes it if it is begun. */
  private void openFromTheMap(Path page) {
    browser.open(page.resolveSibling("index.html").toUri().toString());
    String link = "#lessons [href=\"" + file + "\"]";
    browser.find(link);
    browser.find(count(link + " + button") > 0 ? link + " + button" : link).click();
    settle();
  }

  private void typeTheLooks() {
    for (String line : browser.values("Object.keys(runner.task.shown.looks)")) {
      browser.find("#move").sendKeys(line, Keys.ENTER);
      settle();
      browser.awaitText("#output", "› " + line + "\n");
    }
  }

  private int choice(boolean right) {
    return Integer.parseInt(
        browser.value(
            """
            (({card, question}) => card.choices.findIndex(({letter}) => source.lesson.cards
              .find(later => later.verdicts && later.question === question).verdicts[letter].ruling === '%s'))
              (source.lesson.cards[source.newest.view.lesson.card.number - 1])\
            """
                .formatted(right ? "right" : "wrong")));
  }

  /** Checks the present card, and returns its kind. */
  String look() {
    String kind = browser.value("source.newest.view.lesson.card.kind");
    place = file + browser.value("location.hash + ' at ' + innerWidth");
    Map<?, ?> found =
        (Map<?, ?>) Objects.requireNonNull(run(CHECK, "return checkCard(lesson.card, player)"));
    ((List<?>) found.get("problems")).forEach(problem -> problems.add(place + ": " + problem));
    String row = String.valueOf(found.get("nodeRow"));
    if (nodeRow.isEmpty()) {
      nodeRow = row;
    } else if (!row.isEmpty() && !row.equals(nodeRow)) {
      problems.add(place + ": the row of nodes has moved from " + nodeRow + " to " + row);
    }
    audit(
        browser.value(
                "[innerWidth, Boolean($('moves')), $('picture').querySelectorAll('.scroll').length]")
            + kind);
    return kind;
  }

  private @Nullable Object run(Path script, String then) {
    try {
      return browser.run(Files.readString(script) + "\n" + then);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs axe-core once for each kind of page. */
  void audit(String kind) {
    RequiredTool.check(
        Files.exists(AXE), "axe-core is not installed; .ci/lint scripts installs it");
    if (!audited.add(kind)) {
      return;
    }
    var unused = run(AXE, "");
    Object found =
        browser.run(
            """
            return axe.run({iframes: false}).then(({violations}) => violations.filter(one => /serious|critical/.test(one.impact))
              .map(one => `${one.id}: ${one.nodes[0].html.slice(0, 160)}`));\
            """);
    ((List<?>) Objects.requireNonNull(found))
        .forEach(finding -> problems.add(place + " " + kind + ": " + finding));
  }
}
