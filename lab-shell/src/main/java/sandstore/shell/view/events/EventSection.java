// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.events;

import java.util.List;
import java.util.Locale;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.proto.Event;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;

/** The latest events of the web page, in sentences. */
public final class EventSection implements PageSection {
  private static final int KEPT = 50;
  private final EventGrouping grouping = new EventGrouping();

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    Event e = event.event();
    // A step has its sentence below the picture, and would hide the events that it causes.
    if (listed
        && !e.hasClockStepped()
        && (EventList.notable(e) || e.hasOperationOk() || e.hasPreVoteStarted())) {
      String tone = EventList.ink(e).name().toLowerCase(Locale.ROOT);
      EventGroup group = grouping.add(event);
      String text = group.size() == 1 ? sentence(e) : group.sentence();
      state.append(
          "events",
          group.first().order(),
          List.of(Math.max(0, state.millis(EventList.nanos(group.first()))), tone, text),
          KEPT);
    }
  }

  /** The sentence of an event, with the content of a short file. */
  public static String sentence(Event event) {
    String content = event.getOperationOk().getShown() + event.getOperationUnknown().getShown();
    return EventSentence.of(event) + (content.isEmpty() ? "" : "; content: " + content);
  }
}
