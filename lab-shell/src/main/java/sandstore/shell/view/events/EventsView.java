package sandstore.shell.view.events;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Style;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.KeyPress.Key;
import sandstore.shell.view.LegendEntry;
import sandstore.shell.view.Moment;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;

/** Lists events as sentences. Enter opens one and moves all views to that moment. */
@AutoService(View.class)
public final class EventsView implements View {
  private static final int REACH = 40_000;
  private static final int DETAIL = 12;

  /** Width of the event's number. */
  private static final int ID = 8;

  /** Column at which the sign and the sentence begin. */
  private static final int SENTENCE = 1 + EventList.CLOCK + 1 + ID;

  @Override
  public Info info() {
    return new Info(
        "events", 5, "what happened, in sentences", "up down: choose  Enter: open, go there");
  }

  @Override
  public ViewOptions press(ViewOptions options, KeyPress key, Moment moment) {
    int up = key.rowsUp(1, 20);
    if (up != 0) {
      return options.freeze(moment).at(options.down() + up);
    }
    if (key.is(Key.ENTER)) {
      return chosen(moment, options)
          .map(e -> options.frozenAt(e.order()).at(0).with(Flag.DETAIL, true))
          .orElse(options);
    }
    return options;
  }

  private static boolean isRoutine(LabEvent e, Moment moment) {
    return EventList.routine(e.event()) || EventList.isPartOfStep(e.event(), moment.view().clock());
  }

  private static boolean isListed(LabEvent e, Moment moment, ViewOptions options) {
    String word = options.filter().toLowerCase(Locale.ROOT);
    return (options.has(Flag.ROUTINE) || !isRoutine(e, moment))
        && (word.isEmpty() || EventSentence.of(e.event()).toLowerCase(Locale.ROOT).contains(word));
  }

  /** A user who searches, opens an event, or asks for all events gets each on its own line. */
  private static List<EventGroup> newest(Moment moment, ViewOptions options, int limit) {
    Predicate<LabEvent> wanted = e -> isListed(e, moment, options) || isOpen(e, moment, options);
    return options.has(Flag.ROUTINE) || options.has(Flag.DETAIL) || !options.filter().isEmpty()
        ? moment.newest(limit, REACH, wanted).stream().map(EventGroup::new).toList()
        : EventGrouping.newest(moment, limit, REACH, wanted);
  }

  private static String emptyText(Moment moment, ViewOptions options) {
    long oldest = Math.max(moment.timeline().first(), moment.order() - REACH + 1);
    if (oldest > 1) {
      return "no such event since e" + oldest + "; this view has dropped the older ones";
    }
    return options.filter().isEmpty() ? "no events yet" : "no such event";
  }

  /** The opened event is shown even if the filter excludes it. */
  private static boolean isOpen(LabEvent e, Moment moment, ViewOptions options) {
    return options.has(Flag.DETAIL) && e.order() == moment.order();
  }

  private static Optional<LabEvent> chosen(Moment moment, ViewOptions options) {
    List<EventGroup> events = newest(moment, options, options.down() + 1);
    return events.isEmpty() ? Optional.empty() : Optional.of(events.get(events.size() - 1).first());
  }

  @Override
  public List<LegendEntry> legend() {
    return List.of(
        new LegendEntry("3.250", "seconds since the first event"),
        new LegendEntry("e12", "the event's number, for the commands why and events"),
        new LegendEntry("RegisterNode", "an entry in which the leader records a node's chunks"),
        new LegendEntry("configuration", "an entry in which the leader records which nodes vote"),
        LegendEntry.of(Sign.NEXT, "the selected event; Enter opens it and moves all views there"),
        LegendEntry.of(Sign.YES),
        LegendEntry.of(Sign.NO),
        LegendEntry.of(Sign.LOST),
        LegendEntry.of(Sign.FAULT),
        LegendEntry.of(Sign.HEALED));
  }

  @Override
  public void draw(Canvas canvas, Moment moment, ViewOptions options) {
    int below = options.has(Flag.DETAIL) ? Math.min(DETAIL, canvas.height() / 2) : 0;
    Canvas list = canvas.rows(0, canvas.height() - below);
    String filter = options.filter().isEmpty() ? "" : " with “" + options.filter() + "”";
    Canvas inside = list.panel("Events" + filter + (options.has(Flag.ROUTINE) ? ", all" : ""));
    int skip = Math.max(0, options.down() - inside.height() / 2);
    List<EventGroup> events = newest(moment, options, inside.height() + skip);
    if (events.isEmpty()) {
      inside.text(0, 0, emptyText(moment, options), Ink.DIM);
    }
    boolean choosing = options.frozen() || options.down() > 0;
    LabEvent cursor =
        choosing && options.down() < events.size() ? events.get(options.down()).first() : null;
    List<EventGroup> shown = events.subList(Math.min(skip, events.size()), events.size());
    int room = inside.width() - SENTENCE - EventRows.SIGN;
    List<EventRows> rows = EventRows.of(shown, room, inside.height());
    while (cursor != null
        && shown.size() > 1
        && rows.stream()
            .noneMatch(row -> row.event().equals(cursor))) { // wrapped lines have pushed it out
      shown = shown.subList(1, shown.size());
      rows = EventRows.of(shown, room, inside.height());
    }
    int y = EventRows.height(rows);
    for (EventRows row : rows) {
      y -= row.lines().size();
      row(
          inside.rows(y, row.lines().size()),
          moment,
          row,
          rows.get(0).event(),
          row.event().equals(cursor));
    }
    list.footer(
        options.has(Flag.ROUTINE)
            ? "b hides calls and timers"
            : "b shows each event, with calls and timers");
    if (below > 0) {
      chosen(moment, options).ifPresent(e -> detail(canvas.rows(list.height(), below), e));
    }
  }

  private static void row(
      Canvas canvas, Moment moment, EventRows row, LabEvent newest, boolean here) {
    LabEvent e = row.event();
    Ink quiet = here ? Ink.CURSOR : Ink.DIM;
    if (here) {
      canvas.fill(' ', Ink.CURSOR);
      canvas.put(0, 0, Sign.NEXT.glyph(), quiet);
    }
    canvas.text(1, 0, EventList.clock(moment, e), quiet);
    canvas.fitted(EventList.CLOCK + 2, 0, "e" + e.order(), ID, quiet);
    row.draw(canvas.part(SENTENCE, 0, canvas.width() - SENTENCE, canvas.height()), newest, here);
  }

  private static void detail(Canvas canvas, LabEvent e) {
    canvas.fill(' ', Ink.PLAIN);
    Canvas inside = canvas.panel("e" + e.order() + " in full");
    int y = 0;
    for (String line : e.event().toString().strip().split("\n", -1)) {
      inside.fitted(0, y++, Style.sanitize(line), inside.width(), Ink.PLAIN);
    }
  }

  @Override
  public List<String> describe(Moment moment) {
    return moment.sentences(20, REACH, e -> !isRoutine(e, moment));
  }
}
