package sandstore.shell.view.events;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import sandstore.lab.event.LabEvent;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/**
 * An event as rows of text. A long sentence takes several rows.
 *
 * @param event the event
 * @param lines its sentence, from top to bottom
 */
public record EventRows(LabEvent event, List<String> lines) {
  /** Columns for the sign in front of the sentence. */
  static final int SIGN = 2;

  private static final long FADE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * The newest events that fit.
   *
   * @param newestFirst events
   * @param width columns for the sentences
   * @param height rows for all events
   * @return the newest first
   */
  public static List<EventRows> of(List<EventGroup> newestFirst, int width, int height) {
    List<EventRows> all = new ArrayList<>();
    int left = height;
    for (EventGroup group : newestFirst) {

      String sentence = group.sentence();
      List<String> lines = Canvas.wrap(sentence, width);
      if (lines.size() > left) {
        if (left <= 0 || !all.isEmpty()) {
          break;
        }
        lines = List.of(sentence);
      }
      all.add(new EventRows(group.first(), lines));
      left -= lines.size();
    }
    return all;
  }

  /**
   * Draws the sign and the sentence.
   *
   * @param canvas its first row and those below it
   * @param newest the newest event of the list. Much older ones fade
   * @param selected whether it is under the cursor
   */
  void draw(Canvas canvas, LabEvent newest, boolean selected) {
    boolean old = EventList.nanos(newest) - EventList.nanos(event) > FADE_NANOS;
    UnaryOperator<Ink> shown = ink -> selected ? Ink.CURSOR : old ? Ink.DIM : ink;
    EventList.sign(event.event())
        .ifPresent(sign -> canvas.put(0, 0, sign.glyph(), shown.apply(sign.ink())));
    Ink ink = shown.apply(EventList.ink(event.event()));
    for (int y = 0; y < lines.size(); y++) {
      canvas.fitted(SIGN, y, lines.get(y), canvas.width() - SIGN, ink);
    }
  }

  public static int height(List<EventRows> all) {
    return all.stream().mapToInt(r -> r.lines().size()).sum();
  }
}
