package sandstore.shell.view.events;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.shell.view.draw.Canvas;

/**
 * An event as rows of text. A long sentence takes several rows.
 *
 * @param event the event
 * @param lines its sentence, from top to bottom
 */
public record EventRows(LabEvent event, List<String> lines) {
  /**
   * The newest events that fit.
   *
   * @param newestFirst events
   * @param width columns for the sentences
   * @param height rows for all events
   * @param whole whether the sentence of an event may take several rows
   * @return the newest first
   */
  public static List<EventRows> of(
      List<LabEvent> newestFirst, int width, int height, Predicate<LabEvent> whole) {
    List<EventRows> all = new ArrayList<>();
    int left = height;
    for (LabEvent e : newestFirst) {

      String sentence = EventSentence.of(e.event());
      List<String> lines = whole.test(e) ? Canvas.wrap(sentence, width) : List.of(sentence);
      if (lines.size() > left) {
        if (left <= 0 || !all.isEmpty()) {
          break;
        }
        lines = List.of(sentence);
      }
      all.add(new EventRows(e, lines));
      left -= lines.size();
    }
    return all;
  }

  public static int height(List<EventRows> all) {
    return all.stream().mapToInt(r -> r.lines().size()).sum();
  }
}
