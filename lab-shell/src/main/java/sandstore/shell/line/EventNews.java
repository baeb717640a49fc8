package sandstore.shell.line;

import java.util.concurrent.TimeUnit;
import sandstore.lab.LabSession;
import sandstore.lab.card.CardPosition;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.Subscription;
import sandstore.lab.eventtext.EventImportance;
import sandstore.lab.eventtext.EventNotifier;
import sandstore.lab.health.ClockAdvice;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;

/** Prints important events above the prompt. {@link EventNotifier} chooses and words them. */
final class EventNews implements AutoCloseable {
  private static final long BLOCKED_MILLIS = 2_000;
  private static final String BLOCKED =
      "a request or reply of this command is held, and you cannot type while a command runs. Ctrl-C stops"
          + " the command, but it may have happened already. With & at its end, a command runs in the background";

  private final LabSession lab;
  private final TerminalOutput output;
  private final Subscription subscription;
  private EventNotifier notifier;
  private long lastOrder;

  /** A command runs, and {@link #BLOCKED} was not printed for it. */
  private boolean mayBlock;

  private long unblockedMillis;
  private Runnable beforeLine = () -> {};

  EventNews(LabSession lab, TerminalOutput output, FailureReporter failures) {
    this.lab = lab;
    this.output = output;
    ClusterView view = lab.view();
    this.notifier = new EventNotifier(view);
    this.lastOrder = view.order();
    String task = "the display of events";
    this.subscription =
        lab.listenDeferrable((e, after) -> failures.attempt(task, () -> onEvent(e, after)));
  }

  private synchronized void onEvent(LabEvent event, ClusterView after) {
    if (event.order()
        != lastOrder + 1) { // another cluster: a new one, or the user's after a lesson
      notifier = new EventNotifier(event.order() == 1 ? ClusterView.EMPTY : after);
    }
    lastOrder = event.order();
    // While up or down runs, the command itself reports what happens.
    (lab.view().topology().isEmpty() || distractsFromLesson(event.event())
            ? notifier.takeQuietly(event.event(), after, nowMillis())
            : notifier.take(event.event(), after, nowMillis()))
        .ifPresent(this::print);
  }

  /** Sets what updates the prompt, so that it does not contradict the line above it. */
  synchronized void beforeEachLine(Runnable action) {
    beforeLine = action;
  }

  /** Prints lines that were delayed. */
  synchronized void tick() {
    notifier.due(nowMillis()).ifPresent(this::print);
    if (!mayBlock || !ClockAdvice.holdsClient(lab.view())) {
      unblockedMillis = nowMillis();
    } else if (nowMillis() - unblockedMillis >= BLOCKED_MILLIS) {
      mayBlock = false;
      output.printAbove(Style.WARN.of(BLOCKED));
    }
  }

  /** Prints a delayed line now, because a command starts or ends. */
  synchronized void onCommand(boolean running) {
    mayBlock = running;
    flush();
  }

  /** Prints a delayed line now, so that it stands above later output. */
  synchronized void flush() {
    notifier.flush(nowMillis()).ifPresent(this::print);
  }

  private void print(EventNotifier.Line line) {
    Style style = line.importance() == EventImportance.LOUD ? Style.BAD : Style.DIM;
    if (!output.viewOpen()) { // else the view shows it
      beforeLine.run();
      output.printAbove(style.of(line.text()));
    }
  }

  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public void close() {
    subscription.close();
  }

  /**
   * A lesson hides what failure detectors and timers report, and all events while it prepares a
   * task.
   */
  private boolean distractsFromLesson(Event event) {
    CardPosition where =
        EventImportance.of(event) == EventImportance.NOTE ? lab.where() : CardPosition.NONE;
    return where.status() == CardPosition.Status.PREPARING
        || (!where.equals(CardPosition.NONE)
            && switch (event.getKindCase()) {
              case PEER_SUSPECTED,
                  PEER_DEAD,
                  PEER_ALIVE,
                  NODE_JUDGED,
                  NODE_STALLED,
                  SESSION_EXPIRED ->
                  true;
              default -> false;
            });
  }
}
