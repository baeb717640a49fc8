// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lessons.card.CardLines;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.engine.trial.LearnerScreen;
import sandstore.lessons.script.TypedLine;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.combined.CardMarks;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.CardScreen;

/** Draws the cards of one lesson as the terminal does, and notes what a learner could not see. */
final class DrawnCards implements LearnerScreen {
  private static final FrameSize SMALL = new FrameSize(80, 24);
  private static final FrameSize LARGE = new FrameSize(140, 45);

  /** The event of a marked object may still be on its way. */
  private static final Duration MARKS_APPEAR = Duration.ofSeconds(10);

  private final Lab lab;
  private final List<String> problems;
  private final BiConsumer<FrameSize, Canvas> screens;
  private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
  private final CommandOutput output = new CommandOutput(line -> {});
  private final CardScreen screen = new CardScreen(output.replies());
  private final LessonFollower follower = new LessonFollower();
  private ViewOptions options = ViewOptions.of(ViewCatalog.FIRST, Theme.DARK);

  /** The marks that were not visible while the task was open; the task may create their objects. */
  private List<String> dueAfterTask = List.of();

  DrawnCards(Lab lab, List<String> problems, BiConsumer<FrameSize, Canvas> screens) {
    this.lab = lab;
    this.problems = problems;
    this.screens = screens;
    lab.columns(SMALL::columns);
    var unused = lab.addReplyListener(replies::add);
  }

  @Override
  public CommandResult type(String line) {
    output.begin(line, lab.card().isEmpty() || CommandBar.turns(line, lab.card()));
    CommandResult outcome = lab.run(line, replies::add);
    if (outcome.status() != 0 && CommandBar.turns(line, lab.card())) {
      problems.add(line + " replied " + replies.stream().map(ActionRunner::text).toList());
    }
    receive();
    output.end(outcome);
    return outcome;
  }

  @Override
  public CommandResult typeForLesson(LessonSession session, TypedLine line) {
    return type(line.text());
  }

  private void receive() {
    Iterables.consumingIterable(replies)
        .forEach(reply -> output.accept(new ScreenMessage.CommandReplied(reply, false, true)));
  }

  @Override
  public void read(Card card) {
    receive();
    options = follower.follow(options, card, true);
    boolean task = card.kind() == Card.Kind.TASK;
    boolean done = task && !card.onward().isEmpty();
    if (!CardLines.fits(card)) {
      report(card, "it has " + CardLines.height(card) + " lines");
    }
    if (!task) {
      awaitMarks(card, mark -> true);
    }
    for (FrameSize size : List.of(SMALL, LARGE)) {
      Canvas drawn = draw(size);
      screens.accept(size, drawn);
      checkText(card, drawn, done);
    }
    if (done) {
      output.replies().dismiss();
      awaitMarks(card, dueAfterTask::contains);
    } else if (task) {
      dueAfterTask = hiddenMarks(card);
    }
  }

  private Canvas draw(FrameSize size) {
    Moment now = Moment.live(lab);
    Moment moment = options.frozen() ? Moment.at(now.timeline(), options.frozenAt()) : now;
    Canvas line = new Canvas(size.columns(), 1);
    line.text(0, 0, ": " + options.card().suggestion(), Ink.DIM);
    return screen.draw(follower.layout(size, moment, false), moment, options, line);
  }

  private void checkText(Card card, Canvas drawn, boolean afterOwnCommands) {
    String size = " at " + drawn.width() + "x" + drawn.height();
    List<String> lower = drawn.lines().subList(screen.top(), drawn.height());
    int width = lower.get(0).indexOf('╮');
    String box =
        letters(String.join("", drawn.part(0, screen.top(), width, drawn.height()).lines()));
    String text =
        CardLines.of(card, width - 3).stream()
            .map(CardLines.Row::styled)
            .collect(Collectors.joining());
    if (!box.contains(letters(text)) || !box.contains(letters(card.title()))) {
      report(card, "its text or title is cut" + size);
    }
    if (!afterOwnCommands && lower.stream().anyMatch(row -> row.contains("PgDn"))) {
      report(card, "the replies need paging" + size);
    }
  }

  private static String letters(String styled) {
    return Style.strip(styled).replaceAll("[^\\p{L}\\p{N}]", "");
  }

  private void awaitMarks(Card card, Predicate<String> due) {
    Supplier<List<String>> hidden = () -> hiddenMarks(card).stream().filter(due).toList();
    try {
      await()
          .pollInSameThread()
          .dontCatchUncaughtExceptions()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(250))
          .atMost(MARKS_APPEAR)
          .until(() -> hidden.get().isEmpty());
    } catch (ConditionTimeoutException e) {
      hidden.get().forEach(mark -> report(card, "not visible: " + mark));
    }
  }

  private List<String> hiddenMarks(Card card) {
    if (card.picture().marks().isEmpty()) {
      return List.of();
    }
    List<CardMark> large = CardMarks.missing(draw(LARGE), card);
    Stream<CardMark> small = CardMarks.missing(draw(SMALL), card).stream();
    // A verdict inherits the marks of a task, which may have removed their objects.
    return (card.kind() == Card.Kind.VERDICT
            ? small.filter(mark -> !large.contains(mark))
            : Stream.concat(small, large.stream()))
        .distinct()
        .map(CardMark::words)
        .toList();
  }

  private void report(Card card, String problem) {
    problems.add("card %s (%s): %s".formatted(card.number(), card.title(), problem));
  }
}
