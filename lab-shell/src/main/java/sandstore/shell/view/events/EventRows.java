package sandstore.shell.view.events;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.event.LabEvent;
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

  public static int height(List<EventRows> all) {
    return all.stream().mapToInt(r -> r.lines().size()).sum();
  }
}
