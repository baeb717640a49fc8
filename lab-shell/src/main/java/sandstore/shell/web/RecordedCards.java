// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.engine.machine.LessonStep;
import sandstore.lessons.engine.trial.LearnerScreen;
import sandstore.lessons.script.TypedLine;

/**
 * Reads the cards of one path through a lesson, and notes each with its picture and its replies.
 */
final class RecordedCards implements LearnerScreen, AutoCloseable {
  /** A reader looks at least this long, so the last events of a card are in its picture. */
  private static final long GLANCE_MILLIS = 600;

  private static final int MAX_REPLY_LINES = 40;

  /**
   * A card at which the lesson waited.
   *
   * @param part the id of its open question or of its task; otherwise empty
   * @param moment the time of the card's own moment; empty if its picture is live
   * @param typed the learner's lines since the last stop
   * @param output all lines and replies since the last stop
   */
  record Stop(
      Card card,
      String part,
      RecordedFrames.Place place,
      Optional<Long> moment,
      List<String> typed,
      List<Output> output) {}

  /** A line or a reply, and the time at which the picture reaches it. */
  record Output(long t, String text) {}

  final RecordedFrames frames;
  private final Lab lab;
  private final EventRedactor redactor;
  private final String firstTask;
  private final List<Stop> stops = new ArrayList<>();
  private final List<String> typed = new ArrayList<>();
  private final Queue<Output> output = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean awaitsAnswer = new AtomicBoolean();

  /** With the id of a task, the record begins when that task is open. */
  RecordedCards(Lab lab, String firstTask, PathRedactor paths) {
    this.lab = lab;
    this.firstTask = firstTask;
    redactor = new EventRedactor(paths.andHome(lab.home()), true);
    frames = new RecordedFrames(lab, redactor);
    lab.columns(() -> Card.COLUMNS);
    var unused = lab.addReplyListener(this::receive);
  }

  List<Stop> stops() {
    return List.copyOf(stops);
  }

  /**
   * Whether a prediction was not tested, because the cluster did something that was not planned.
   */
  boolean hasUngradedVerdict() {
    return stops.stream()
        .flatMap(stop -> stop.card().verdict().stream())
        .anyMatch(verdict -> verdict.answers().isEmpty());
  }

  @Override
  public boolean readsToTheEnd() {
    return false;
  }

  @Override
  public CommandResult type(String line) {
    return lab.run(line, this::receive);
  }

  @Override
  public CommandResult typeForLesson(LessonSession session, TypedLine line)
      throws InterruptedException {
    typed.add(line.text());
    print("› " + line.text());
    CommandResult result = session.player(this::receive).play(line);
    if (result.status() != 0) {
      print(result.outcome() + ": " + result.message());
    }
    return result;
  }

  private void receive(Reply reply) {
    if (ScreenResult.of(reply).equals(new ScreenResult.LessonProse(false))
        && awaitsAnswer.getAndSet(false)) {
      return; // it repeats the simulated learner's answer, which is not the reader's
    }
    if (reply instanceof Reply.Result result && !Card.isRepeatedBy(reply)) {
      List<String> lines = result.text();
      print(
          String.join("\n", Iterables.limit(lines, MAX_REPLY_LINES))
              + (lines.size() > MAX_REPLY_LINES ? "\n…" : ""));
    } else if (reply instanceof Reply.Note note) {
      print(note.text());
    }
  }

  private void print(String styled) {
    long nanos = System.nanoTime();
    long millis =
        lab.cluster().map(up -> (nanos - up.events().originNanos()) / 1_000_000).orElse(0L);
    if (!styled.isBlank()) {
      // Of a lesson's local file, only the name stays.
      String text =
          Style.strip(styled).replaceAll(Pattern.quote(lab.home() + "/") + "(\\S*/)?", "");
      output.add(new Output(millis, redactor.withoutSecrets(text)));
    }
  }

  @Override
  public void read(Card card) {
    String part = partOf(card);
    awaitsAnswer.set(card.asks());
    if (stops.isEmpty() && !firstTask.isEmpty() && !part.equals(firstTask)) {
      return;
    }
    if (stops.isEmpty() && !firstTask.isEmpty()) {
      typed.clear();
      output.clear();
    }
    frames.begin();
    if (card.kind() != Card.Kind.END) {
      note(part);
      practise(card);
    }
  }

  /** A card may ask the reader to stop or to run the clock. */
  private void practise(Card card) {
    if (card.practice() != Card.Practice.NONE && card.suggestion().startsWith("clock")) {
      typed.add(card.suggestion());
      print("› " + card.suggestion());
      var unused = type(card.suggestion());
      note("");
    }
  }

  private String partOf(Card card) {
    LessonSession session = LessonSession.in(lab);
    LessonStep step = session.steps().get(session.state().place());
    return card.asks()
        ? session.steps().question(step).id()
        : card.kind() == Card.Kind.TASK && step.is(LessonStep.Kind.TASK)
            ? session.steps().task(step).id()
            : "";
  }

  private void note(String part) {
    Uninterruptibles.sleepUninterruptibly(GLANCE_MILLIS, TimeUnit.MILLISECONDS);
    lab.cluster().ifPresent(Cluster::settleOwnEvents);
    Card card = lab.card();
    long moment = card.picture().moment();
    stops.add(
        new Stop(
            card,
            part,
            frames.now(),
            moment == 0 ? Optional.empty() : frames.millisOf(moment),
            List.copyOf(typed),
            ImmutableList.copyOf(Iterables.consumingIterable(output))));
    typed.clear();
  }

  @Override
  public void close() {
    frames.close();
  }
}
