// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.openqa.selenium.Keys;
import sandstore.lab.CommandCatalog;

/**
 * Does the open task of the site as its card says. It types each command of the card, word for word
 * and in its order, presses N and clicks messages where the card asks for that, and takes a button
 * for a step that the card only describes. It reloads after each step.
 */
final class TaskReader {
  private static final CommandCatalog COMMANDS = CommandCatalog.load();
  private static final String CODE =
      "[...document.querySelectorAll('#card-body > div:not([class]) code')].map(code => code.textContent)";

  private final SiteReader reader;
  private final Browser browser;
  private final String text;
  private final List<String> code;
  private final Set<String> accepted = new HashSet<>();

  /** The position of the first piece of code that comes after those that were typed. */
  private int unread;

  TaskReader(SiteReader reader, Browser browser) {
    this.reader = reader;
    this.browser = browser;
    text = cardText();
    code = browser.values(CODE);
  }

  private String cardText() {
    return browser.text("#card-body > div:not([class])");
  }

  private static List<String> nodesIn(String text) {
    return Pattern.compile("node\\d+").matcher(text).results().map(MatchResult::group).toList();
  }

  void tryWrongMoves() {
    int moves = Integer.parseInt(browser.value(SiteReader.RECORDED + ".moves.length"));
    for (int i = 1; i < moves; i++) {
      List<String> lines =
          new ArrayList<>(
              browser.values(
                  SiteReader.RECORDED + ".moves[" + i + "].steps.map(step => step.line)"));
      while (isOpen()) {
        click(lines.isEmpty() ? "" : lines.remove(0));
      }
      reader.reload();
      var unused = reader.look();
      assertThat(browser.text("#card-body"))
          .as(reader.place)
          .contains("does not complete the task");
      assertThat(nodesIn(cardText())).as(reader.place).isEqualTo(nodesIn(text));
      reader.press("#card-forward", 0);
      while (reader.count(".help [title=undo]") > 0) {
        reader.press(".help [title=undo]", 0);
      }
    }
  }

  void solve() {
    while (isOpen()) {
      String next = browser.value("runner.task.offered[0]");
      String before = browser.value("runner.task.lines.length");
      code.stream().filter(piece -> isRightStep(filled(piece, next))).forEach(accepted::add);
      step(next);
      assertThat(browser.value("runner.task.lines.length"))
          .as("%s: %s; %s", reader.place, next, browser.text("#ballots"))
          .isNotEqualTo(before);
      reader.reload();
    }
    assertThat(browser.text("#card-forward:enabled")).as(reader.place).isEqualTo("Continue");
    assertThat(reader.count(".checklist :is(.broken, .open)"))
        .as("%s: %s", reader.place, browser.text(".checklist"))
        .isLessThanOrEqualTo(browser.value("lesson.card.kind").equals("task") ? 0 : 1);
    code.stream()
        .filter(piece -> isCommand(piece) && !accepted.contains(piece))
        .filter(piece -> !browser.values("Object.keys(runner.task.shown.looks)").contains(piece))
        .forEach(piece -> reader.note("the site does not take `" + piece + "`"));
  }

  private void step(String next) {
    Optional<Integer> named =
        IntStream.range(0, code.size())
            .boxed()
            .filter(i -> isRightStep(filled(code.get(i), next)))
            .reduce((one, later) -> one >= unread ? one : later);
    if (next.equals("clock step") && code.contains("N")) {
      browser.press("N");
    } else if (next.startsWith("deliver") && text.contains("click") && browser.isWide()) {
      browser.find(heldRow(next)).click();
      reader.settle();
      reader.press("#details .row button", 0);
    } else if (named.isPresent()) {
      if (named.get() + 1 < unread) {
        reader.note("the card names `" + code.get(named.get()) + "` too early");
      }
      unread = named.get() + 1;
      browser.find("#move").sendKeys(filled(code.get(named.get()), next), Keys.ENTER);
    } else {
      click(next);
    }
    reader.settle();
  }

  private String heldRow(String line) {
    Object id = browser.run("return heldIds(arguments[0], runner.task.shown.words)[0]", line);
    return "#messages [data-key='" + id + "']";
  }

  /** A card writes the id of a message with N for its number. */
  private static String filled(String piece, String next) {
    return piece.endsWith(".N") && next.startsWith(piece.substring(0, piece.length() - 1))
        ? next
        : piece;
  }

  /** A single word may only name a command, or be part of one. */
  private static boolean isCommand(String piece) {
    return piece.contains(" ") && COMMANDS.find(piece.replaceFirst(" .*", "")).isPresent();
  }

  private boolean isRightStep(String line) {
    return Boolean.TRUE.equals(
        browser.run(
            "const next = runner.task.afterTyping(arguments[0]); return Boolean(next) && next.rightLines.length === next.lines.length",
            line));
  }

  private boolean isOpen() {
    return reader.count("#moves.open") > 0;
  }

  private void click(String line) {
    List<String> buttons =
        browser.values(
            "[...document.querySelectorAll('#moves [data-line]')].map(one => one.dataset.line)");
    assertThat(buttons).as(reader.place).contains(line);
    reader.press("#moves [data-line]", buttons.indexOf(line));
  }
}
