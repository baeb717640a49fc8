package sandstore.shell.view.events;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Style;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.KeyPress.Key;
import sandstore.shell.view.LegendEntry;
import sandstore.shell.view.Moment;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** Lists events as sentences. Enter opens one and moves all views to that moment. */
@AutoService(View.class)
public final class EventsView implements View {
  private static final int REACH = 40_000;
  private static final int DETAIL = 12;

  /** Width of the event's number. */
  private static final int ID = 8;

  /** Column at which sentences begin. */
  private static final int SENTENCE = 1 + EventList.CLOCK + 1 + ID;

  @Override
  public Info info() {
    return new Info(
        "events", 5, "what happened, in sentences", "up down: choose  Enter: open, go there");
  }

  @Override
  public ViewOptions press(ViewOptions viewOptions, KeyPress keyPress, Moment moment) {
    int up = keyPress.rowsUp(1, 20);
    if (up != 0) {
      return viewOptions.freeze(moment).at(0, viewOptions.down() + up);
    }
    if (keyPress.is(Key.ENTER)) {
      return chosen(moment, viewOptions)
          .map(e -> viewOptions.frozenAt(e.order()).at(0, 0).detailed(true))
          .orElse(viewOptions);
    }
    return viewOptions;
  }

  private static boolean isListed(LabEvent e, ViewOptions viewOptions) {
    return (viewOptions.chatter() || !EventList.chatter(e.event()))
        && (viewOptions.filter().isEmpty()
            || EventSentence.of(e.event())
                .toLowerCase(Locale.ROOT)
                .contains(viewOptions.filter().toLowerCase(Locale.ROOT)));
  }

  private static List<LabEvent> newest(Moment moment, ViewOptions viewOptions, int limit) {
    return moment.newest(
        limit, REACH, e -> isListed(e, viewOptions) || isOpen(e, moment, viewOptions));
  }

  /** The opened event is shown even if the filter excludes it. */
  private static boolean isOpen(LabEvent e, Moment moment, ViewOptions viewOptions) {
    return viewOptions.detail() && e.order() == moment.order();
  }

  private static Optional<LabEvent> chosen(Moment moment, ViewOptions viewOptions) {
    List<LabEvent> events = newest(moment, viewOptions, viewOptions.down() + 1);
    return events.isEmpty() ? Optional.empty() : Optional.of(events.get(events.size() - 1));
  }

  @Override
  public List<LegendEntry> legend() {
    return List.of(
        new LegendEntry("3.250", "seconds since the first event"),
        new LegendEntry("e12", "the event's number: why and events take it"),
        new LegendEntry("\u25b8", "the chosen event; Enter opens it and takes all views to it"));
  }

  @Override
  public void draw(Canvas canvas, Moment moment, ViewOptions viewOptions) {
    int below = viewOptions.detail() ? Math.min(DETAIL, canvas.height() / 2) : 0;
    Canvas list = canvas.part(0, 0, canvas.width(), canvas.height() - below);
    String title =
        "Events"
            + (viewOptions.filter().isEmpty()
                ? ""
                : " with \u201c" + viewOptions.filter() + "\u201d");
    Canvas inside = list.panel(title + (viewOptions.chatter() ? ", all" : ""));
    int skip = Math.max(0, viewOptions.down() - inside.height() / 2);
    List<LabEvent> events = newest(moment, viewOptions, inside.height() + skip);
    if (events.isEmpty()) {
      inside.text(
          0, 0, viewOptions.filter().isEmpty() ? "no events yet" : "no such event", Ink.DIM);
    }
    boolean choosing = viewOptions.frozen() || viewOptions.down() > 0;
    Optional<LabEvent> cursor =
        choosing && viewOptions.down() < events.size()
            ? Optional.of(events.get(viewOptions.down()))
            : Optional.empty();
    // Only the chosen event is wrapped, so that the others keep their rows.
    List<EventRows> rows =
        EventRows.of(
            events.subList(Math.min(skip, events.size()), events.size()),
            inside.width() - SENTENCE,
            inside.height(),
            e -> !choosing || cursor.filter(e::equals).isPresent());
    int y = EventRows.height(rows);
    for (EventRows row : rows) {
      y -= row.lines().size();
      row(inside, y, moment, row, cursor.filter(row.event()::equals).isPresent());
    }
    String hint =
        viewOptions.chatter() ? " b hides calls and timers " : " b shows calls and timers too ";
    list.textTo(list.width() - 2, list.height() - 1, hint, Ink.DIM);
    if (below > 0) {
      chosen(moment, viewOptions)
          .ifPresent(
              e -> detail(canvas.part(0, canvas.height() - below, canvas.width(), below), e));
    }
  }

  private static void row(Canvas canvas, int y, Moment moment, EventRows row, boolean here) {
    LabEvent e = row.event();
    Ink quiet = here ? Ink.CURSOR : Ink.DIM;
    Ink ink = here ? Ink.CURSOR : EventList.ink(e.event());
    for (int i = 0; i < row.lines().size(); i++) {
      if (here) {
        canvas.row(y + i, ' ', Ink.CURSOR);
      }
      canvas.fitted(SENTENCE, y + i, row.lines().get(i), canvas.width() - SENTENCE, ink);
    }
    canvas.text(0, y, here ? "\u25b8" : " ", quiet);
    canvas.text(1, y, EventList.clock(moment, e), quiet);
    canvas.fitted(EventList.CLOCK + 2, y, "e" + e.order(), ID, quiet);
  }

  private static void detail(Canvas canvas, LabEvent e) {
    canvas.fill(' ', Ink.PLAIN);
    Canvas inside = canvas.panel("e" + e.order() + " in full");
    int y = 0;
    for (String line : e.event().toString().strip().split("\n", -1)) {
      inside.fitted(0, y++, Style.harmless(line), inside.width(), Ink.PLAIN);
    }
  }

  @Override
  public List<String> describe(Moment moment) {
    return moment.sentences(20, REACH, e -> !EventList.chatter(e.event()));
  }
}
