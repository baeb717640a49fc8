package sandstore.lessons.engine;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * Shows the parts of a lesson and types its lines, up to the next question or task. For an
 * interface that draws cards, it also pauses after each card.
 */
record LessonPlayer(
    Lab lab,
    LessonPosition position,
    LearnerProgress progress,
    LessonText texts,
    RunValues values,
    ScreenChecks checks,
    LessonFolder folder,
    GivenHints hints,
    LessonCards cards) {

  /** Begins a screen, and plays it up to the first question or task. */
  void begin(CommandContext context, int screen) throws InterruptedException {
    cards.begin(screen, 0);
    folder.clock().resumeUnlessSubject();
    position.begin(screen);
    values.begin(screen);
    Checkpoints.take(lab, position.place());
    checks.begin(screen);
    texts.printCard(context, texts.heading(position.lesson(), screen));
    playToNextInput(context);
  }

  /**
   * Shows parts up to the next one that the learner must answer or do, or up to the end of a card.
   */
  void playToNextInput(CommandContext context) throws InterruptedException {
    position.setPaused(false);
    try {
      play(context);
    } finally {
      if (!context.showsCards()) {
        cards.toLastCard();
      }
    }
  }

  private void play(CommandContext context) throws InterruptedException {
    boolean unread = false;
    for (; !position.atTheEndOfTheScreen(); position.nextPart()) {
      int part = position.part();
      if (!cards.isOpen(part)) {
        if (unread || stopsAtInsertedCard(context)) {
          pause();
          return;
        }
        cards.open(part);
      }
      unread = context.showsCards() && cards.hasText();
      ScreenPart current = position.now().parts().get(part);
      if (unread && current instanceof ScreenPart.Typing && cards.hasUnreadTextBefore(part)) {
        pause();
        return;
      }
      if (show(context, current)) {
        return;
      }
    }
    atTheEndOfTheScreen(context);
    if (!unread && !stopsAtInsertedCard(context) && context.showsCards()) {
      begin(context, position.screen() + 1);
    }
  }

  private void pause() {
    position.setPaused(true);
    checks.markEnd();
  }

  /**
   * Shows a verdict or a summary that waits for the reader. Without cards it passes them all,
   * because the prompt has printed them.
   */
  boolean stopsAtInsertedCard(CommandContext context) throws InterruptedException {
    if (context.showsCards()) {
      checks.awaitResults();
    }
    for (var next = checks.verdicts().take(); next.isPresent(); next = checks.verdicts().take()) {
      cards.showVerdict(next.get().card());
      if (context.showsCards()) {
        texts.print(context, next.get().reply());
        return true;
      }
    }
    return cards.showSummary() && context.showsCards();
  }

  /** Returns true if the learner must act now. */
  private boolean show(CommandContext context, ScreenPart current) throws InterruptedException {
    if (current instanceof ScreenPart.Typing typing) {
      type(context, typing);
      cards.reach(position.part());
      return false;
    }
    if (current instanceof ScreenPart.Task task && task.byLearner()) {
      folder.clock().beginTask(task);
      Checkpoints.take(lab, position.place());
      values.keepTask(position.screen(), task.id());
    }
    ScreenPart read = cards.reach(position.part());
    texts.printCard(context, texts.part(read, watchable()));
    if (current instanceof ScreenPart.Question question) {
      checks.report(context, checks.evaluator().reach(question, lab.view()));
      return true;
    }
    return current instanceof ScreenPart.Task task && !await(context, task);
  }

  /** Returns true if the task is done. Only a task that needs no action can be done at once. */
  private boolean await(CommandContext context, ScreenPart.Task task) throws InterruptedException {
    CheckEvaluator evaluator = checks.evaluator();
    checks.report(context, evaluator.reach(task, lab.view()));
    if (task.byLearner()) {
      if (position.lesson().isPuzzle()) {
        texts.printCard(context, texts.statuses(evaluator.statuses(task.id()), help(task)));
      }
      return false;
    }
    if (!evaluator.done(task.id())) {
      folder.clock().resumeUnlessSubject();
    }
    Duration timeout = position.lesson().setup().atPace(task.within()).multipliedBy(2);
    boolean done;
    LessonClock.Guard guard = folder.clock().keepRunning();
    try (guard) {
      done = evaluator.await(() -> evaluator.done(task.id()), timeout);
    }
    checks.awaitTicks();
    cards.reach(position.part());
    if (!done) {
      texts.printCard(context, texts.notYet(evaluator.statuses(task.id())));
    }
    return done;
  }

  /**
   * Shows the next hint for a task; in a dead end, the way out.
   *
   * @throws UsageException if no hint is left that helps
   */
  void hint(CommandContext context, ScreenPart.Task task) {
    if (checks.evaluator().done(task.id())) {
      texts.print(context, texts.result(new CheckEvent.Done(task)));
      return;
    }
    TaskHelp help = help(task);
    if (help.obstacle().isPresent()) {
      texts.print(context, texts.obstacle(help.obstacle().get()));
      return;
    }
    List<TaskHelp.NumberedHint> offered = help.hints();
    List<Integer> useful = offered.stream().map(TaskHelp.NumberedHint::number).toList();
    if (useful.isEmpty()) {
      throw new UsageException(
          "there is no hint for this", "task shows it again; skip continues without it");
    }
    int step = hints.next(task.id(), useful);
    String read = values.hint(offered.get(useful.indexOf(step)).markdown(), checks::value);
    texts.print(
        context,
        texts.hint(
            read, step, position.lesson().hintSteps(task.id()).size(), task.guidance().unaided()));
  }

  TaskHelp help(ScreenPart.Task task) {
    return new TaskHelp(lab, position, task, checks.evaluator());
  }

  /**
   * Whether there is a command that shows live views. Programs that embed the lab may have none.
   */
  boolean watchable() {
    return lab.spec("watch").isPresent();
  }

  /** Types one line, and reports it if it fails. */
  CommandResult type(CommandContext context, TypedLine line) throws InterruptedException {
    boolean hidden = !line.isShown();
    if (!hidden) {
      texts.print(context, texts.typed(line));
    }
    position.setPreparing(line.quiet());
    CommandResult outcome =
        folder.run(
            line.text(),
            reply -> {
              if (!hidden || (line.quiet() && reply instanceof Reply.Progress)) {
                context.reply(reply);
              }
            });
    position.setPreparing(false);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (line.startsCluster()) {
      lab.lifecycle().storedId().ifPresent(progress::ownsCluster); // so that quit removes it
    }
    if (outcome.status() != 0
        && !(line.quiet() && line.fails() && SolutionRun.failedAsExpected(outcome))) {
      texts.reportFailure(context, line, outcome);
    }
    return outcome;
  }

  /** Types the lines of a block. After a failure it goes on with the line that failed. */
  private void type(CommandContext context, ScreenPart.Typing typing) throws InterruptedException {
    for (; position.line() < typing.lines().size(); position.nextLine()) {
      TypedLine line = typing.lines().get(position.line());
      CommandResult outcome = type(context, line);
      if (outcome.status() != 0 && !(line.fails() && SolutionRun.failedAsExpected(outcome))) {
        throw new UsageException(
            "the lesson cannot go on from here",
            "next tries that line again; retry first restores the state that the lesson expects");
      }
      if (line.startsCluster()) {
        Checkpoints.take(
            lab, new LessonPlace(position.screen(), position.part(), position.line() + 1));
      }
    }
    if (typing.lines().stream().anyMatch(TypedLine::isShown)) {
      texts.printCard(context, List.of("")); // between the replies and the next text
    }
  }

  private void atTheEndOfTheScreen(CommandContext context) throws InterruptedException {
    if (context.showsCards()) {
      checks.awaitResults(); // the summary counts the predictions
    }
    Lesson lesson = position.lesson();
    if (position.beforeTheUnaidedScreen()) {
      checks.finish();
      progress.finished(lesson.id(), hints.hints(), LocalDate.now(Clock.systemDefaultZone()));
      texts.printCard(context, texts.beforeUnaided(lesson, progress));
      cards.endWith(Card.Kind.TEXT, lesson.title(), LessonText.beforeUnaidedCard(lesson, progress));
      return;
    }
    if (!position.onTheLastScreen()) {
      checks.markEnd();
      int next = position.screen() + 1;
      progress.at(lesson.id(), next);
      texts.printCard(context, texts.more(lesson.screens().get(next).title()));
      return;
    }
    position.finish();
    checks.finish();
    progress.finished(lesson.id(), hints.hints(), LocalDate.now(Clock.systemDefaultZone()));
    texts.printCard(context, texts.end(lesson, progress));
    cards.endWith(Card.Kind.END, "Done: " + lesson.title(), LessonText.endCard(lesson, progress));
  }

  /** Continues at a part whose state was restored. A learner's task is not shown again. */
  void resume(CommandContext context) throws InterruptedException {
    Optional<ScreenPart.Task> task =
        position.current(ScreenPart.Task.class).filter(ScreenPart.Task::byLearner);
    int first = position.now().cardOf(position.part()).first();
    values.forgetFrom(position.screen(), first);
    for (int part = first; part < position.part(); part++) {
      values.show(position.screen(), part, checks::value);
    }
    cards.begin(position.screen(), first);
    cards.open(position.part());
    if (task.isPresent()) {
      cards.reach(position.part());
      cards.toLastCard();
      values.keepSkipped(position.screen(), task.get().id(), false);
      folder.clock().beginTask(task.get());
      Checkpoints.take(lab, position.place());
      checks.report(context, checks.evaluator().reach(task.get(), lab.view()));
    } else {
      playToNextInput(context);
    }
  }
}
