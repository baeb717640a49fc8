// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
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
import org.openqa.selenium.By;
import sandstore.RequiredTool;

/** Reads a lesson of the site in a browser, by its buttons alone, and notes what is wrong. */
final class SiteReader {
  private static final Path AXE = Path.of("../.ci/node_modules/axe-core/axe.min.js");

  /** Waits until the page has drawn the card and the picture that follow the last input. */
  private static final String SETTLE =
      """
      const done = arguments[0];
      const frames = count => count ? requestAnimationFrame(() => frames(count - 1)) : done();
      const wait = () => typeof runner === 'object' && source.newest.view.lesson && !runner.isLoading
        ? (draw(), frames(1)) : setTimeout(wait, 5);
      setTimeout(wait);""";

  private static final Path CHECK = Path.of("src/test/resources/sandstore/shell/web/card-check.js");

  final List<String> problems = new ArrayList<>();
  private final Browser browser;
  private final Set<String> audited = new HashSet<>();
  private String place = "";

  /** The box of the row of nodes on the first card that has one. */
  private String nodeRow = "";

  SiteReader(Browser browser) {
    this.browser = browser;
  }

  void settle() {
    browser.driver.executeAsyncScript(SETTLE);
  }

  void press(String selector, int index) {
    browser.driver.findElements(By.cssSelector(selector)).get(index).click();
    settle();
  }

  int count(String selector) {
    return Integer.parseInt(browser.value("document.querySelectorAll('" + selector + "').length"));
  }

  /** Takes the right move, or the first choice, or else continues. */
  void advance() {
    if (count("#moves") > 0) {
      press("#moves button", moves().indexOf(true));
    } else {
      press(count(".choices button:enabled") > 0 ? ".choices button" : "#card-forward", 0);
    }
  }

  /** For each button of the open task, whether its move is the right one. */
  private List<Boolean> moves() {
    String rights =
        browser.value(
            """
            [...document.querySelectorAll('#moves button')].map(button => source.lesson.cards[source.newest.view.lesson.card.number - 1]
              .moves.find(move => (move.lines.join('; ') || 'Only wait') === button.textContent).right).join()""");
    return Splitter.on(',').splitToStream(rights).map(Boolean::parseBoolean).toList();
  }

  /** Reads all cards and tries each wrong move. Each verdict must agree with the given answers. */
  void read(Path page, boolean rightAnswers) {
    nodeRow = "";
    browser.open(page.toUri() + "#card=1");
    settle();
    while (true) {
      String kind = look(page);
      if (kind.equals("end")) {
        assertThat(browser.text("#card-body")).contains("lesson start ");
        problems.addAll(browser.errors());
        return;
      }
      if (count(".ruling") > 0 && count(rightAnswers ? ".ruling.right" : ".ruling.wrong") == 0) {
        problems.add(place + ": " + browser.text(".ruling"));
      }
      if (browser.value("$('output').textContent").contains("noted:")) {
        problems.add(place + ": it shows an answer that is not the reader's");
      }
      if (count("#moves") > 0) {
        tryWrongMoves(page);
      }
      if (count(".choices button:enabled") > 0) {
        press(".choices button", choice(rightAnswers));
      } else {
        advance();
      }
    }
  }

  private int choice(boolean right) {
    return Integer.parseInt(
        browser.value(
            """
            (({card, question}) => card.choices.findIndex(({letter}) => source.lesson.cards
              .find(later => later.verdicts && later.question === question).verdicts[letter].ruling === '%s'))
              (source.lesson.cards[source.newest.view.lesson.card.number - 1])"""
                .formatted(right ? "right" : "wrong")));
  }

  private void tryWrongMoves(Path page) {
    List<Boolean> moves = moves();
    for (int i = 0; i < moves.size(); i++) {
      if (!moves.get(i)) {
        press("#moves button", i);
        var unused = look(page);
        assertThat(browser.text("#card-body")).as(place).contains("does not complete the task");
        press("#card-forward", 0);
      }
    }
  }

  /** Checks the present card, and returns its kind. */
  private String look(Path page) {
    String kind = browser.value("source.newest.view.lesson.card.kind");
    place = page.getFileName() + browser.value("location.hash + ' at ' + innerWidth");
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

  private Object run(Path script, String then) {
    try {
      return browser.driver.executeScript(Files.readString(script) + "\n" + then);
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
        browser.driver.executeAsyncScript(
            """
            axe.run().then(({violations}) => arguments[0](violations.filter(one => /serious|critical/.test(one.impact))
              .map(one => `${one.id}: ${one.nodes[0].html.slice(0, 160)}`)));""");
    ((List<?>) Objects.requireNonNull(found))
        .forEach(finding -> problems.add(place + " " + kind + ": " + finding));
  }
}
