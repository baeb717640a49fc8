// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.ownraft;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import sandstore.ownraft.report.StepDetails;
import sandstore.ownraft.search.Simulation;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.draw.Ink;

/**
 * The text about one step below the picture. If it is longer than its room, the key v turns its
 * pages.
 */
final class StepText {
  private record Paragraph(String text, Ink ink) {}

  private final List<Paragraph> paragraphs = new ArrayList<>();
  private int page;

  /** A note has the sentence of its step, and then one line for each problem. */
  StepText(String note) {
    note.lines().forEach(line -> add(line, paragraphs.isEmpty() ? Ink.STRONG : Ink.BAD));
  }

  void add(String text, Ink ink) {
    paragraphs.add(new Paragraph(text, ink));
  }

  void addDetails(Simulation.Played step) {
    StepDetails.lines(step).forEach(line -> add(line, Ink.PLAIN));
  }

  /** Returns whether the key has turned the page. */
  boolean handle(KeyPress key) {
    if (key.is('v')) {
      page++;
    }
    return key.is('v');
  }

  /** Writes at most so many rows, and adds the button for the rest. */
  void draw(StepPane pane, int rows) {
    List<List<Paragraph>> pages =
        Lists.partition(
            paragraphs.stream()
                .flatMap(whole ->
                    StepPane.wrap(whole.text(), pane.canvas().width()).stream()
                        .map(line -> new Paragraph(line, whole.ink())))
                .toList(),
            rows);
    if (!pages.isEmpty()) {
      pages.get(page % pages.size()).forEach(line -> pane.paragraph(line.text(), line.ink()));
    }
    if (pages.size() > 1) {
      String label = "more (" + (page % pages.size() + 1) + " of " + pages.size() + ") ";
      pane.canvas()
          .button(pane.canvas().width() - label.length() - 4, 0, " v", label, KeyPress.of('v'));
    }
  }
}
