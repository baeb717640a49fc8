// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.ownraft;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.terminal.SteppedSource;

/** Steps forward and back through a saved failure. Each note of the recording ends one step. */
public final class FailureWalk implements SteppedSource {
  private static final int MAX_TEXT_ROWS = 8;

  private final EventTimeline events;
  private final List<LabEvent> notes;
  private int step;

  /** The events must have at least one note. */
  public FailureWalk(EventTimeline events) {
    this.events = events;
    notes = events.available().filter(at -> at.event().hasNoteAdded()).toList();
  }

  @Override
  public Moment newest() {
    return Moment.at(events, notes.get(step).order());
  }

  @Override
  public Canvas pane(int width, ViewOptions options) {
    // All steps get the height of the longest text, so the picture does not jump.
    int rows =
        notes.stream()
            .mapToInt(
                note ->
                    paragraphs(note).stream()
                        .mapToInt(text -> StepPane.wrap(text, width).size())
                        .sum())
            .max()
            .orElseThrow();
    StepPane pane =
        new StepPane(
            width,
            Math.min(MAX_TEXT_ROWS, rows) + 2,
            "The saved failure, step " + step + " of " + (notes.size() - 1));
    List<String> paragraphs = paragraphs(notes.get(step));
    for (int i = 0; i < paragraphs.size(); i++) {
      pane.paragraph(paragraphs.get(i), i == 0 ? Ink.STRONG : Ink.BAD);
    }
    pane.button(',', "back");
    pane.button('.', "forward");
    pane.button('<', "start");
    pane.button('>', "next problem");
    pane.button('q', "leave");
    pane.button('0', "all");
    pane.button('2', "log");
    pane.button('3', "messages");
    return pane.canvas();
  }

  private static List<String> paragraphs(LabEvent note) {
    return note.event().getNoteAdded().getText().lines().toList();
  }

  @Override
  public Optional<ViewOptions> handle(KeyPress key, ViewOptions options) {
    int last = notes.size() - 1;
    if (key.is(',') || key.is(KeyPress.Key.LEFT)) {
      step = Math.max(0, step - 1);
    } else if (key.is('.')
        || key.is(' ')
        || key.is(KeyPress.Key.RIGHT)
        || key.is(KeyPress.Key.ENTER)) {
      step = Math.min(last, step + 1);
    } else if (key.is('<') || key.is(KeyPress.Key.HOME)) {
      step = 0;
    } else if (key.is('>')) {
      step =
          IntStream.range(step + 1, last)
              .filter(later -> paragraphs(notes.get(later)).size() > 1)
              .findFirst()
              .orElse(last);
    } else if (key.is(KeyPress.Key.END)) {
      step = last;
    } else {
      return Optional.empty();
    }
    return Optional.of(options);
  }
}
