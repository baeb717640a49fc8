package sandstore.lessons.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.ClassPoll;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * A lesson that a learner takes, from {@code lesson start} to {@code lesson quit} or the end of the
 * lab. Its public methods are the learner's commands. They run one at a time; events of the cluster
 * come on another thread (see {@link ScreenChecks}).
 */
public final class LessonSession implements CardSequence {
  private final Lab lab;
  private final Lesson lesson;
  private final LearnerProgress progress;
  private final LessonText texts;
  private final RunValues values;
  private final LessonCluster cluster;
  private final LessonFolder folder;
  private final LessonPosition position;
  private final GivenHints hints = new GivenHints();
  private final LessonInput input;
  private final Audience audience;
  private final ScreenChecks checks;
  private final LessonCards cards;
  private final LessonPlayer player;
  private final TaskAssistant assistant;
  private final LessonRecap recap;

  private LessonSession(LessonCluster cluster, int screen, Audience audience) throws IOException {
    this.lab = cluster.lab();
    this.lesson = cluster.lesson();
    this.progress = cluster.progress();
    this.cluster = cluster;
    this.audience = audience;
    this.texts = new LessonText(lab::columns, audience, lesson.kind());
    this.folder = LessonFolder.create(lab, lesson);
    this.position = new LessonPosition(lesson, screen);
    this.values = new RunValues(lesson, progress);
    this.checks = new ScreenChecks(folder, progress, texts, values, !audience.isPresent(), hints);
    this.input = new LessonInput(position, checks, values, audience, new ForgottenOption());
    this.cards = new LessonCards(lab, lesson, values, checks);
    this.player =
        new LessonPlayer(lab, position, progress, texts, values, checks, folder, hints, cards);
    this.assistant = new TaskAssistant(player, input);
    this.recap = new LessonRecap(player);
  }

  /**
   * The lesson that is being played.
   *
   * @throws UsageException if there is none
   */
  public static LessonSession in(Lab lab) {
    return present(lab).orElseThrow(CardSequence::noLesson);
  }

  private static Optional<LessonSession> present(Lab lab) {
    var active = lab.extension().active();
    return active.filter(LessonSession.class::isInstance).map(LessonSession.class::cast);
  }

  /** Whether a lesson is being played that is not finished. */
  public static boolean isUnfinished(Lab lab) {
    return present(lab)
        .filter(
            session ->
                !session.isOver()
                    && !(session.position.atTheEndOfTheScreen()
                        && session.position.beforeTheUnaidedScreen()))
        .isPresent();
  }

  /** Whether all screens were played. The learner may go on to use the cluster. */
  public boolean isOver() {
    return position.over();
  }

  /**
   * Starts a lesson on a new cluster, at the screen where the learner left it.
   *
   * @param presented the lesson is shown to a class: it starts at the beginning and saves no
   *     progress
   * @param leader the node that leads at the beginning; empty for any
   * @throws UsageException if the home holds a cluster that no lesson started
   */
  public static void start(
      CommandContext context,
      Lesson lesson,
      boolean fromTheBeginning,
      boolean presented,
      Optional<String> leader)
      throws InterruptedException, IOException {
    Lab lab = context.lab();
    Optional<LessonSession> before = present(lab);
    boolean resumes = !fromTheBeginning && !presented && leader.isEmpty() && !lesson.isPuzzle();
    if (resumes && before.filter(running -> running.isPlaying(lesson)).isPresent()) {
      lab.extension().setQuiz(null);
      before.get().task(context);
      return;
    }
    if (before.isPresent()) {
      before.get().quit(context);
    }
    LearnerProgress progress = new LearnerProgress(lab.home(), presented);
    LessonCluster cluster = new LessonCluster(lab, lesson, progress, leader);
    cluster.refuseOthersClusters();
    int screen = fromTheBeginning ? 0 : progress.screen(lesson.id());
    LessonSession session = new LessonSession(cluster, screen, new Audience(presented));
    context.result(
        new ScreenResult.LessonProse(!lesson.isPuzzle()),
        "lesson",
        Map.of("lesson", lesson.id(), Card.ON_CARD, !lesson.isPuzzle()),
        LessonText.title(lesson));
    List<String> missing = Course.missing(lesson, progress);
    if (!missing.isEmpty()) {
      context.note("this " + lesson.kind() + " builds on " + String.join(", ", missing));
    }
    LessonPosition.Move move = session.position.move();
    lab.extension().install(session);
    try (move) {
      int task =
          resumes && !lesson.ways().isEmpty()
              ? session.values.reachedTask(session.position.screen())
              : -1;
      if (task >= 0) {
        session.resumeAt(context, task);
      } else {
        session.begin(context, session.position.screen());
      }
    } catch (Throwable e) {
      lab.extension().uninstall();
      cluster.clear();
      throw e;
    }
  }

  private boolean isPlaying(Lesson wanted) {
    return lesson.source().equals(wanted.source())
        && !audience.isPresent()
        && !isOver()
        && checks.at(position).isPresent();
  }

  /** Returns to a task that the learner has reached before, and shows only that task. */
  private void resumeAt(CommandContext context, int part) throws InterruptedException, IOException {
    cards.begin(position.screen(), 0);
    cluster.clear();
    position.beginPart(part);
    new TaskRestore(player, cluster).run(context);
    player.resume(context);
    texts.printCard(context, texts.heading(lesson, position.screen()));
    context.note("you are back at your task; lesson reset shows this screen from its start");
    task(context);
  }

  /** Restores the start of the present task. It keeps the answers, and shows no text again. */
  public synchronized void retry(CommandContext context) throws InterruptedException, IOException {
    LessonPosition.Move move = position.move();
    try (move) {
      input.refuseIfAsked("answer first, or skip");
      boolean atText = position.paused() || position.atTheEndOfTheScreen();
      if (atText
          && !position.over()
          && checks.at(position).isEmpty()) { // a restore was interrupted
        begin(context, position.screen());
        return;
      }
      if (position.over() || atText) {
        throw new UsageException(
            "there is no task to try again", lesson.kind() + " reset starts again");
      }
      position.beginPart(position.part());
      audience.forgetShownLines();
      boolean newCluster = new TaskRestore(player, cluster).run(context);
      context.result(
          "retry",
          Map.of("newCluster", newCluster),
          "you are back at the start of this task"
              + (newCluster ? ", on a new cluster" : "")
              + "; task shows it again");
      player.resume(context);
    }
  }

  private void begin(CommandContext context, int screen) throws InterruptedException, IOException {
    cards.begin(screen, 0);
    checks.stop();
    position.begin(screen);
    position.setPreparing(true);
    try {
      cluster.start(context, folder, screen);
    } finally {
      position.setPreparing(false);
    }
    if (!lesson.isPuzzle()) {
      progress.at(lesson.id(), screen);
    }
    player.begin(context, screen);
  }

  /** Goes on, unless a question or task is open. */
  @Override
  public synchronized void next(CommandContext context) throws InterruptedException, IOException {
    LessonPosition.Move move = position.move();
    try (move) {
      advance(context);
    }
  }

  private void advance(CommandContext context) throws InterruptedException, IOException {
    if (context.showsCards() && turnCard(context)) {
      return;
    }
    if (position.back() > 0) {
      recap.forward(context);
      return;
    }
    cards.toLastCard();
    if (position.atTheEndOfTheScreen() && player.stopsAtInsertedCard(context)) {
      return;
    }
    if (cards.card().practice() == Card.Practice.CLOCK_RUN) {
      folder.clock().resumeUnlessSubject();
    }
    if (position.paused()) {
      new ObstacleRemoval(player, cluster).afterText(context);
      player.playToNextInput(context);
      return;
    }
    if (position.over()) {
      throw new UsageException(
          "this lesson is over", "lesson list shows the others; lesson quit ends it");
    }
    if (position.atTheEndOfTheScreen() && position.beforeTheUnaidedScreen()) {
      begin(context, position.screen() + 1);
      return;
    }
    if (position.atTheEndOfTheScreen()) {
      new ObstacleRemoval(player, cluster).afterText(context);
      player.begin(context, position.screen() + 1);
      return;
    }
    if (position.current(ScreenPart.Typing.class).isPresent()) {
      player.playToNextInput(context); // from the line that failed
      return;
    }
    input.refuseIfAsked("answer first, or skip");
    checks.evaluator().catchUp(lab.view().order());
    Optional<ScreenPart.Task> task =
        position.current(ScreenPart.Task.class).filter(t -> !doneOrSkipped(t));
    if (task.isEmpty()) {
      Optional<ScreenPart.Task> done = position.current(ScreenPart.Task.class);
      if (done.isPresent()) {
        checks.evaluator().awaitPredictions(done.get());
      }
      if (player.stopsAtInsertedCard(context)) {
        return; // the task stays current, so that retry can test the prediction again
      }
      position.nextPart();
      if (done.isPresent()) {
        new ObstacleRemoval(player, cluster).afterTask(context, done.get());
      }
      goOn(context);
    } else if (task.get().byLearner()) {
      throw assistant.notDone(task.get());
    } else {
      player.playToNextInput(context); // checks again
    }
  }

  /** Moves to the next card that exists already; false if there is none. */
  private boolean turnCard(CommandContext context) throws InterruptedException {
    position.returnToPresent();
    boolean wasRead = cards.isEarlier();
    if (!cards.forward()) {
      return false;
    }
    if (!wasRead && position.paused() && cards.isOpen(position.part())) {
      player.playToNextInput(context); // a block waits for the end of a long text
    }
    return true;
  }

  /** Continues after a part. After the last part, the next screen begins. */
  private void goOn(CommandContext context) throws InterruptedException {
    if (!context.showsCards()
        && position.atTheEndOfTheScreen()
        && !position.onTheLastScreen()
        && !position.beforeTheUnaidedScreen()) {
      progress.at(lesson.id(), position.screen() + 1);
      player.begin(context, position.screen() + 1);
    } else {
      player.playToNextInput(context);
    }
  }

  private boolean doneOrSkipped(ScreenPart.Task task) {
    return checks.evaluator().done(task.id()) || hints.skipped(task.id());
  }

  /** Shows the previous card again, or without cards the previous screen. Nothing runs. */
  @Override
  public synchronized void back(CommandContext context) {
    recap.back(context);
  }

  /** Shows the present task or question again. */
  @Override
  public synchronized void task(CommandContext context) {
    recap.task(context);
  }

  /** Shows each check, and what an open one sees. */
  public synchronized void check(CommandContext context) {
    assistant.check(context);
  }

  /** Shows the next hint. */
  public synchronized void hint(CommandContext context) throws InterruptedException {
    assistant.hint(context);
  }

  /** Shows one way from the present state to the goal. It runs nothing, and counts as a hint. */
  public synchronized void solution(CommandContext context) throws InterruptedException {
    assistant.solution(context);
  }

  /** Goes on without an answer, or lets the lab do the task. */
  @Override
  public synchronized void skip(CommandContext context) throws InterruptedException, IOException {
    LessonPosition.Move move = position.move();
    try (move) {
      if (lesson.isPuzzle()) {
        throw new UsageException(
            "a puzzle has nothing to skip", "solution shows one way; puzzle quit ends it");
      }
      if (context.showsCards()
          && !position.over()
          && (position.paused() || position.atTheEndOfTheScreen())) {
        advance(context);
        return;
      }
      if (position.over() || position.paused() || position.atTheEndOfTheScreen()) {
        throw new UsageException(
            "there is nothing to skip", position.over() ? "lesson list" : "next goes on");
      }
      Optional<ScreenPart.Question> question = position.current(ScreenPart.Question.class);
      if (question.isPresent()) {
        checks.report(context, checks.evaluator().answer(question.get().id(), Optional.empty()));
      }
      Optional<ScreenPart.Task> task =
          position.current(ScreenPart.Task.class).filter(t -> !doneOrSkipped(t));
      if (task.isPresent()) {
        new TaskSkip(player, cluster).run(context, task.get());
        hints.skip(task.get().id());
      }
      position.nextPart();
      goOn(context);
    }
  }

  /**
   * Types the next line of the task's solution in front of a class.
   *
   * @throws UsageException if there is no class, or no such line
   */
  public synchronized void show(CommandContext context) throws InterruptedException {
    assistant.show(context);
  }

  /**
   * Answers the question. The answer cannot be changed.
   *
   * @param typed a letter; in front of a class, letters and the number of votes for each
   */
  @Override
  public synchronized void answer(CommandContext context, List<String> typed)
      throws InterruptedException {
    LessonPosition.Move move = position.move();
    try (move) {
      ScreenPart.Question question =
          input
              .openQuestion()
              .orElseThrow(
                  () -> new UsageException("there is no question here", "task shows what to do"));
      if (context.showsCards() && cards.isEarlier()) {
        throw new UsageException(
            "this is an earlier card, so nothing was answered",
            "task returns to the open question");
      }
      String choice = audience.readAnswer(input.shown(question), typed);
      values.keepAnswer(position.screen(), question.id(), choice);
      List<CheckEvent> results = checks.evaluator().answer(question.id(), Optional.of(choice));
      if (question.when().isPresent()) {
        List<String> noted = texts.noted(input.shown(question), choice);
        if (audience.isPresent()) {
          texts.printCard(context, noted); // the verdict shows the votes
        } else {
          texts.print(context, noted);
        }
      }
      checks.report(context, results);
      if (!results.isEmpty()) {
        texts.printCard(context, List.of("")); // between the verdict and the next part
      }
      position.returnToPresent();
      position.nextPart();
      player.playToNextInput(context);
    }
  }

  /** Starts this screen again, on a new cluster in the state in which the screen begins. */
  public synchronized void reset(CommandContext context) throws InterruptedException, IOException {
    LessonPosition.Move move = position.move();
    try (move) {
      int screen = position.over() ? 0 : position.screen();
      hints.reset();
      audience.reset();
      begin(context, screen);
    }
  }

  /** Ends the lesson and removes its cluster. The progress is kept. */
  public synchronized void quit(CommandContext context) throws InterruptedException, IOException {
    checks.stop();
    lab.extension().uninstall();
    cluster.clear();
    folder.clear();
    String id = lesson.id();
    String resume =
        lesson.isPuzzle() || position.over() || (progress.done(id) && !progress.hasBegun(id))
            ? ""
            : ", your place is kept: lesson start " + id + " continues there";
    String removed = lesson.setup().up().isPresent() ? "; its cluster is gone" : "";
    texts.print(context, List.of("left " + id + removed + resume));
  }

  // ---- methods of SessionExtension, and for tests

  /** The question or task that is open; empty at the end of a screen. */
  Optional<ScreenPart> wanted() {
    return input
        .openQuestion()
        .map(ScreenPart.class::cast)
        .or(() -> position.current(ScreenPart.Task.class));
  }

  /** Ids of this screen's questions that were answered. */
  List<String> answered() {
    var ids = position.now().parts(ScreenPart.Question.class).map(ScreenPart.Question::id);
    return ids.filter(id -> !checks.evaluator().isOpen(id)).toList();
  }

  /** Whether only text follows on this screen, after the open question or task. */
  boolean hasOnlyTextLeft() {
    return position.now().parts().stream()
        .skip(position.part() + (wanted().isPresent() ? 1L : 0L))
        .allMatch(ScreenPart.Prose.class::isInstance);
  }

  /** The line that the hints lead to now; empty if the learner must wait. */
  String nextLine(ScreenPart.Task task) throws InterruptedException {
    checks.evaluator().catchUp(lab.view().order());
    return player.help(task).nextLine();
  }

  CheckEvaluator evaluator() {
    return checks.evaluator();
  }

  @Override
  public String position() {
    return words(position.copy());
  }

  private String words(LessonPosition at) {
    return at.words(input.openQuestion(at).isPresent());
  }

  @Override
  public Card card() {
    while (true) {
      LessonPosition at = position.copy();
      Card card = new CardControls(player, at).addTo(cards.card(), words(at));
      if (at.isBusy() || at.moves() == position.moves()) {
        return card;
      } // otherwise a command has changed the card meanwhile
    }
  }

  @Override
  public List<ClassPoll> polls() {
    return input.polls();
  }

  @Override
  public Optional<Path> file(String name) {
    return folder.file(name);
  }

  @Override
  public Optional<String> rewrite(String typed) {
    return input.rewrite(typed);
  }

  @Override
  public Optional<String> answerIn(String line) {
    return input.answerIn(line);
  }

  @Override
  public Optional<UsageException> vetoLine(CommandSpec command, Statement statement) {
    return input.vetoLine(command, statement);
  }

  @Override
  public Optional<UsageException> veto(CommandSpec command) {
    if (position.over() && command.name().equals("down")) {
      lab.extension().uninstall();
    } // the next cluster is the learner's own
    if (position.over() && command.name().equals("up") && lab.cluster().isPresent()) {
      return Optional.of(
          new UsageException(
              "the cluster of the finished " + lesson.kind() + " is still up",
              lesson.kind() + " quit removes it"));
    }
    if (lesson.isPuzzle() && !position.over() && !position.stopped()) {
      return CommandVetoes.inPuzzle(command);
    }

    return position.stopped()
        ? CommandVetoes.afterIdleShutdown(command)
        : input
            .openQuestion()
            .flatMap(
                question -> CommandVetoes.beforeAnswer(command, LessonInput.letters(question)));
  }

  @Override
  public synchronized Optional<String> beforeIdleShutdown() {
    if (position.over()) {
      return Optional.empty();
    }
    position.stop();
    checks.stop();
    return Optional.of(CommandVetoes.RESET);
  }

  @Override
  public void close() {
    checks.stop();
  }
}
