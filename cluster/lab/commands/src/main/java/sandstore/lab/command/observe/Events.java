package sandstore.lab.command.observe;

import static sandstore.lab.Allow.Caller.ALL;
import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.READ_ONLY;

import com.google.auto.service.AutoService;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventImportance;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.proto.Event;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.OBSERVES)
@Allow(to = ALL, options = "--all --node --grep --limit")
@Allow(
    to = {LESSON, READ_ONLY},
    options = "--follow --all --node --grep --limit")
@Command(
    name = "events",
    headerHeading = "Looking",
    description =
        "Shows the latest events as sentences, in the order in which the lab received them.",
    footer = {
      "Routine events (RPCs, timers) appear only with --all.",
      "",
      "  events",
      "  events --limit 100 --node node2",
      "  events --grep struck",
      "  events --follow",
      "",
      "Related words: timeline, happened, trace."
    })
public final class Events implements LabCommand {
  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

  private static final int PAGE = 1000;

  @Option(names = "--follow", description = "show new events as they happen; Ctrl-C ends it")
  private boolean follow;

  @Option(names = "--all", description = "also show routine events")
  private boolean all;

  @Option(names = "--node", paramLabel = "NODE", description = "show only the events of this node")
  private String node = "";

  private Predicate<Event> byNode = event -> true;

  @Option(
      names = "--grep",
      paramLabel = "WORD",
      description = "show only the events whose sentence contains this word")
  private String grep = "";

  @Mixin private LatestOption latest = new LatestOption();

  /**
   * One line of the command "events".
   *
   * @param event the kind of event, such as {@code VOTE_CAST}
   * @param incarnation how often the reporting process was started
   * @param node the reporting process
   * @param order the event's number in the lab's total order
   * @param sentence the event in words
   * @param sequence the number that the process gave the event
   */
  @ResultKind("event")
  public record Line(
      long atMillis,
      String event,
      long incarnation,
      String node,
      long order,
      String sentence,
      long sequence) {
    /** An event as {@code --json} shows it. */
    public static Line of(LabEvent at) {
      Event e = at.event();
      return new Line(
          e.getAtMillis(),
          e.getKindCase().name(),
          e.getIncarnation(),
          e.getNode(),
          at.order(),
          EventSentence.of(e),
          e.getSequence());
    }
  }

  @Override
  public void run(CommandContext context) {
    EventLog log = context.events();
    byNode = NodeFilter.of(context, node);
    LatestOption.Found found = latest.in(log, this::isWanted);
    found.dropped().ifPresent(context::note);
    found.events().forEach(e -> show(context, e));
    if (follow) {
      follow(context, log, found.upTo());
    } else if (found.events().isEmpty()) {
      boolean routine = !latest.in(log, this::matches).events().isEmpty();
      String none =
          found.dropped().isPresent()
              ? "no event matches (older events were dropped)"
              : "no event matches";
      context.note(routine ? "only routine events match; --all shows them" : none);
    }
  }

  /** Shows new events until Ctrl-C, which is no failure here. */
  private void follow(CommandContext context, EventLog log, long from) {
    long upTo = from;
    try {
      while (true) {
        List<LabEvent> events = log.awaitAfter(upTo, PAGE);
        if (events.get(0).order() > upTo + 1) {
          context.note(
              "e%s to e%s were dropped before they could be shown"
                  .formatted(upTo + 1, events.get(0).order() - 1));
        }
        events.stream().filter(this::isWanted).forEach(e -> show(context, e));
        upTo = events.get(events.size() - 1).order();
      }
    } catch (InterruptedException e) {
      return;
    }
  }

  private boolean isWanted(LabEvent e) {
    return (all || EventImportance.of(e.event()) != EventImportance.ROUTINE) && matches(e);
  }

  private boolean matches(LabEvent e) {
    return byNode.test(e.event()) && (grep.isEmpty() || EventSentence.of(e.event()).contains(grep));
  }

  private static void show(CommandContext context, LabEvent e) {
    Line line = Line.of(e);
    String time = CLOCK.format(Instant.ofEpochMilli(e.event().getAtMillis()));
    context.result(line, Style.DIM.of(time + "  e" + e.order()) + "  " + line.sentence());
  }
}
