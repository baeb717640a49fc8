// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.events;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.proto.Event;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;
import sandstore.shell.view.Walkthrough;

/** The latest events of the web page, in sentences. */
public final class EventSection implements PageSection {
  private static final int KEPT = 50;
  private final EventGrouping grouping = new EventGrouping();

  /** The nodes that have begun a pre-vote since the last fault or election. */
  private final Set<String> preVoting = new HashSet<>();

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    Event e = event.event();
    // A step has its sentence below the picture, and would hide the events that it causes.
    if (listed
        && !e.hasClockStepped()
        && (isFirstPreVote(e) || EventList.notable(e) || e.hasOperationOk())) {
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

  /** A node that is cut off repeats its pre-vote, and would push the cut out of the list. */
  private boolean isFirstPreVote(Event event) {
    if (Walkthrough.isFault(event) || Walkthrough.isWin(event)) {
      preVoting.clear();
    }
    return event.hasPreVoteStarted() && preVoting.add(event.getNode());
  }

  /** The sentence of an event, with the content of a short file. */
  public static String sentence(Event event) {
    String content = event.getOperationOk().getShown() + event.getOperationUnknown().getShown();
    return EventSentence.of(event) + (content.isEmpty() ? "" : "; content: " + content);
  }
}
