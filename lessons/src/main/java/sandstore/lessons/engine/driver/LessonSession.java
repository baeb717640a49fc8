// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.ClassPoll;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.Lab.Workspaces;
import sandstore.lab.Rights;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPosition;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.syntax.LinePlayer;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.card.CardDeck;
import sandstore.lessons.catalog.Course;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.engine.checks.ScreenChecks;
import sandstore.lessons.engine.checks.TaskHelp;
import sandstore.lessons.engine.input.Audience;
import sandstore.lessons.engine.input.CardSequence;
import sandstore.lessons.engine.input.CommandVetoes;
import sandstore.lessons.engine.input.ForgottenOption;
import sandstore.lessons.engine.input.SuggestedLines;
import sandstore.lessons.engine.input.TypedAnswer;
import sandstore.lessons.engine.machine.Input;
import sandstore.lessons.engine.machine.Input.Change;
import sandstore.lessons.engine.machine.Input.Stride;
import sandstore.lessons.engine.machine.Input.Verb;
import sandstore.lessons.engine.machine.LessonState;
import sandstore.lessons.engine.machine.LessonStep;
import sandstore.lessons.engine.machine.LessonSteps;
import sandstore.lessons.engine.machine.Phase;
import sandstore.lessons.engine.output.CardControls;
import sandstore.lessons.engine.output.LessonRecap;
import sandstore.lessons.engine.output.LessonText;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonImage;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * A lesson that a learner takes, from {@code lesson start} to {@code lesson quit} or the end of the
 * lab. Its public methods are the learner's commands, which run one at a time. It turns them into
 * inputs of the machine.
 */
public final class LessonSession implements CardSequence {
  private static final Set<String> CHOOSE_A_CLUSTER = Set.of("up", "join", "reset");

  private final Lab lab;
  private final Lesson lesson;
  private final LessonCluster cluster;
  private final Audience audience;
  private final LessonDriver driver;
  private final LessonSteps steps;
  private final LessonRecap recap;
  private final SuggestedLines suggestions;
  private final ForgottenOption forgottenOption = new ForgottenOption();

  /** The user has typed {@code down} after the end of the lesson. */
  private volatile boolean takenDown;

  /** Counts the beginnings and the ends of moves, so it is odd during a move. */
  private final AtomicInteger moves = new AtomicInteger();

  /**
   * A lesson or a puzzle starts.
   *
   * @param lesson its id
   */
  @ResultKind("lesson")
  record Begun(String lesson, boolean onCard) {}

  private LessonSession(LessonCluster cluster, LessonDriver driver) {
    this.lab = cluster.lab();
    this.lesson = cluster.lesson();
    this.cluster = cluster;
    this.audience = driver.audience;
    this.driver = driver;
    this.steps = driver.steps;
    this.suggestions = new SuggestedLines(lesson);
    this.recap = new LessonRecap(lesson, driver.texts, driver.cards);
  }

  /**
   * The lesson that is being played.
   *
   * @throws UsageException if there is none
   */
  public static LessonSession in(Lab lab) {
    return present(lab).orElseThrow(CardSequence::noLesson);
  }

  /** The folder that holds the local files of the lesson that is being played. */
  public static Path folderIn(Lab lab) {
    return lab.lifecycle().home().root().resolve("files");
  }

  private static Optional<LessonSession> present(Lab lab) {
    var active = lab.extension().active();
    return active.filter(LessonSession.class::isInstance).map(LessonSession.class::cast);
  }

  /** Whether a lesson is being played whose guided screens or unaided task are still open. */
  public static boolean isUnfinished(Lab lab) {
    return present(lab).filter(session -> !session.isAtSummary()).isPresent();
  }

  private boolean isAtSummary() {
    LessonStep step = step();
    return step.is(LessonStep.Kind.SCREEN_END) && steps.hasSummary(step.screen());
  }

  /**
   * Starts a lesson in a workspace of its own, at the screen where the learner left it.
   *
   * @param presented the lesson is shown to a class: it starts at the beginning and saves no
   *     progress
   * @param leader the node that leads at the beginning; empty for any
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
    LearnerProgress progress = new LearnerProgress(lab.home(), presented);
    before.ifPresent(left -> left.reportLeft(context, ""));
    LessonCluster cluster =
        new LessonCluster(lab.workspaces().enterLesson(), lesson, progress, leader);
    int saved = progress.screen(lesson.id());
    int screen = fromTheBeginning || saved >= lesson.screens().size() ? 0 : saved;
    try {
      LessonDriver driver =
          new LessonDriver(
              cluster, new Audience(presented), screen, resumes && lesson.hasSolutions());
      new LessonSession(cluster, driver).begin(context.inFront());
    } catch (Throwable e) {
      lab.workspaces().leave(cluster.lab());
      throw e;
    }
  }

  private void begin(CommandContext context) throws InterruptedException, IOException {
    context.result(
        new ScreenResult.LessonProse(!lesson.isPuzzle()),
        new Begun(lesson.id(), !lesson.isPuzzle()),
        LessonText.title(lesson));
    List<String> missing = Course.missing(lesson, cluster.progress());
    if (!missing.isEmpty()) {
      context.note("this " + lesson.kind() + " builds on " + String.join(", ", missing));
    }
    if (lab.workspaces().hasOwnCluster()) {
      context.note(
          "this %s has its own cluster; yours stays as it is, and %s quit returns to it"
              .formatted(lesson.kind(), lesson.kind()));
    }
    boolean atTask = !step().is(LessonStep.Kind.SCREEN);
    boolean resumed = !lesson.isPuzzle() && (atTask || (step().screen() > 0 && !startsFresh()));
    moves.incrementAndGet();
    lab.extension().install(this);
    try {
      driver.run(context, command(context, Verb.START, ""));
    } catch (UsageException e) {
      // The session ends, so next and retry cannot help.
      throw surprise()
          .map(line ->
              new UsageException(line, "the " + lesson.kind() + " has not begun; start it again"))
          .orElse(e);
    } finally {
      moves.incrementAndGet();
    }
    if (resumed && lab.cluster().isPresent()) {
      context.note(
          "your place was restored on a new cluster, so its leaders, terms and entries can differ from those of your last visit");
    }
    if (atTask) {
      driver.texts.printCard(context, LessonText.heading(lesson, step().screen()));
      context.note("you are back at your task; lesson reset shows this screen from its start");
      task(context);
    }
  }

  /** The screen of the unaided task always has a new cluster. */
  private boolean startsFresh() {
    return lesson.screens().get(step().screen()).unaided();
  }

  private boolean isPlaying(Lesson wanted) {
    return lesson.source().equals(wanted.source())
        && !audience.isPresent()
        && !isIn(Phase.FINISHED, Phase.NOT_READY, Phase.STOPPED);
  }

  /** The state of the machine. Any thread may call it. */
  public LessonState state() {
    return driver.state();
  }

  /** The steps to which the state refers. */
  public LessonSteps steps() {
    return steps;
  }

  private LessonStep step() {
    return steps.get(state().place());
  }

  private boolean isIn(Phase... phases) {
    return List.of(phases).contains(state().phase());
  }

  private void move(CommandContext context, Verb verb, String letter)
      throws InterruptedException, IOException {
    driver.checks.awaitResults();
    moves.incrementAndGet();
    try {
      driver.run(context, command(context, verb, letter));
    } finally {
      moves.incrementAndGet();
    }
  }

  private Input.Command command(CommandContext context, Verb verb, String letter) {
    Change change = Change.OTHER;
    if (isIn(Phase.WORKING, Phase.TASK_DONE)) {
      change =
          driver
              .restore
              .taskStart()
              .change(checks().evaluator().isUntouched(steps.task(step()).id()));
    }
    return new Input.Command(
        verb, context.showsCards() ? Stride.CARD : Stride.INPUT, change, letter);
  }

  /** Goes on, unless a question or task is open. */
  @Override
  public synchronized void next(CommandContext context) throws InterruptedException, IOException {
    boolean wasRead = driver.cards.read(CardDeck::isEarlier);
    if (recap.forward(context, () -> task(context))) {
      if (context.showsCards() && !wasRead) {
        move(context, Verb.TURN_PAGE, "");
      }
      return;
    }
    if (driver.cards.card().practice() == Card.Practice.CLOCK_RUN) {
      driver.folder.clock().resumeUnlessSubject();
    }
    move(context, Verb.NEXT, "");
    if (context.showsCards() && driver.cards.card().practice() == Card.Practice.CLOCK_RUN) {
      driver.folder.clock().stop(); // the learner may have passed the card that asks for it
    }
  }

  /** Goes on without an answer, or lets the lab do the task. */
  @Override
  public synchronized void skip(CommandContext context) throws InterruptedException, IOException {
    if (context.showsCards() && !lesson.isPuzzle() && isIn(Phase.READING, Phase.SCREEN_END)) {
      next(context);
    } else {
      move(context, Verb.SKIP, "");
    }
  }

  /**
   * Answers the question. The answer cannot be changed.
   *
   * @param typed a letter, a number or a sentence; in front of a class, letters and the number of
   *     votes for each
   */
  @Override
  public synchronized void answer(CommandContext context, List<String> typed)
      throws InterruptedException, IOException {
    Optional<ScreenPart.Question> question = openQuestion();
    if (question.isPresent() && context.showsCards() && driver.cards.read(CardDeck::isEarlier)) {
      throw new UsageException(
          "this is an earlier card, so nothing was answered", "task returns to the open question");
    }
    String letter = question.map(open -> audience.readAnswer(open, typed)).orElse("");
    move(context, Verb.ANSWER, letter);
  }

  /** Restores the start of the present task. It keeps the answers, and shows no text again. */
  public synchronized void retry(CommandContext context) throws InterruptedException, IOException {
    audience.forgetShownLines();
    move(context, Verb.RETRY, "");
  }

  /** Starts this screen again, on a new cluster in the state in which the screen begins. */
  public synchronized void reset(CommandContext context) throws InterruptedException, IOException {
    audience.reset();
    move(context, Verb.RESET, "");
  }

  /** Shows the previous card again, or without cards the previous screen. Nothing runs. */
  @Override
  public synchronized void back(CommandContext context) {
    recap.back(context);
  }

  /** Shows the present task or question again. */
  @Override
  public synchronized void task(CommandContext context) {
    driver.cards.toLastCard();
    List<Card> pages = new ArrayList<>(driver.cards.read(CardDeck::lastStep));
    pages.set(pages.size() - 1, driver.controls(true).addTo(driver.cards.card(), false));
    driver.texts.printCard(
        context,
        isIn(Phase.SCREEN_END)
            ? LessonText.more(lesson, step().screen())
            : driver.texts.step(pages));
  }

  /** Shows each check, and what an open one sees. */
  public synchronized void check(CommandContext context) {
    new TaskAssistant(driver, context).check();
  }

  /** Shows the next hint. */
  public synchronized void hint(CommandContext context) throws InterruptedException {
    new TaskAssistant(driver, context).hint();
  }

  /** Shows one way from the present state to the goal. It runs nothing, and counts as a hint. */
  public synchronized void solution(CommandContext context) throws InterruptedException {
    new TaskAssistant(driver, context).solution();
  }

  /**
   * Types the next line of the task's solution in front of a class.
   *
   * @throws UsageException if there is no class, or no such line
   */
  public synchronized void show(CommandContext context) throws InterruptedException {
    new TaskAssistant(driver, context).show();
  }

  /** Ends the lesson and removes its cluster. The progress is kept. */
  public synchronized void quit(CommandContext context) {
    lab.workspaces().leave(lab);
    reportLeft(context, lab.workspaces().hasOwnCluster() ? "; " + Workspaces.BACK : "");
  }

  private void reportLeft(CommandContext context, String afterwards) {
    String id = lesson.id();
    LearnerProgress progress = cluster.progress();
    String resume =
        lesson.isPuzzle() || isIn(Phase.FINISHED) || (progress.done(id) && !progress.hasBegun(id))
            ? ""
            : ", your place is kept: lesson start " + id + " continues there";
    String removed = lesson.setup().up().isPresent() ? "; its cluster is gone" : "";
    driver.texts.print(context, List.of("left " + id + removed + resume + afterwards));
  }

  // ---- for a simulated learner

  /** The checks of the present screen. */
  public ScreenChecks checks() {
    return driver.checks;
  }

  /** Plays lines with the rights of the lesson, which reach no file of the learner. */
  public LinePlayer<TypedLine> player(Consumer<Reply> replies) {
    return driver.folder.player(replies);
  }

  /** The first line or prediction that has not ended as the lesson says, and how it has ended. */
  public Optional<String> surprise() {
    return driver.surprise();
  }

  // ---- for the prompt and the interfaces, on any thread

  /** The question that is open, with the values that it was shown with. */
  private Optional<ScreenPart.Question> openQuestion() {
    LessonState now = state();
    LessonStep step = steps.get(now.place());
    return now.phase() == Phase.ASKING
        ? Optional.of((ScreenPart.Question) driver.values.shown(step.screen(), step.part()))
        : Optional.empty();
  }

  @Override
  public CardPosition where() {
    return CardControls.position(steps, state(), driver.cards.numberedCard());
  }

  @Override
  public Card card() {
    while (true) {
      int before = moves.get();
      Card card = driver.controls(false).addTo(driver.cards.card(), before % 2 == 1);
      if (before % 2 == 1 || before == moves.get()) {
        return card;
      } // otherwise a command has changed the card meanwhile
    }
  }

  @Override
  public Optional<String> image(String name) {
    return lesson.image(name).map(LessonImage::dataUri);
  }

  @Override
  public List<ClassPoll> polls() {
    return audience.polls(
        Iterables.filter(driver.values.shown(step().screen()), ScreenPart.Question.class),
        openQuestion().map(ScreenPart.Question::id));
  }

  @Override
  public Optional<Path> file(String name, boolean userHasIt) {
    return driver.folder.file(name, userHasIt);
  }

  @Override
  public Optional<Path> folderOfSuggestion(Statement statement) {
    return Optional.of(folderIn(lab)).filter(folder -> suggestions.contains(statement));
  }

  @Override
  public Optional<Path> sampleFile(String name) {
    return Optional.of(driver.folder.sampleFile(name));
  }

  @Override
  public Optional<String> rewrite(String typed) {
    return TypedAnswer.inLesson(typed, openQuestion(), audience.isPresent());
  }

  @Override
  public Optional<String> answerIn(String line) {
    return openQuestion().flatMap(question -> TypedAnswer.inFreeWords(line, question));
  }

  @Override
  public Optional<UsageException> vetoLine(CommandSpec command, Statement statement) {
    LessonStep step = step();
    return step.is(LessonStep.Kind.TASK)
            && isIn(Phase.WORKING)
            && !steps.task(step).guidance().unaided()
            && CommandCatalog.rights(command).effect() == Rights.Effect.WRITES_FILES
        ? driver
            .checks
            .findHelp(steps.task(step))
            .map(TaskHelp::stepLine)
            .flatMap(planned -> forgottenOption.check(statement, planned))
        : Optional.empty();
  }

  @Override
  public Optional<UsageException> veto(CommandSpec command) {
    if (isIn(Phase.FINISHED) && command.name().equals("down")) {
      takenDown = true;
    }
    Optional<UsageException> veto =
        CommandVetoes.of(command, steps, state(), lab.cluster().isPresent());
    if (veto.isEmpty()) {
      driver.restore.taskStart().observe(command);
    }
    return veto;
  }

  /**
   * The picture keeps the cluster of a finished lesson, for its last card. So does a user without a
   * cluster of her own, who may want to look at it.
   */
  @Override
  public boolean isOver(Optional<CommandSpec> next, boolean showsCards) {
    boolean finished = isIn(Phase.FINISHED);
    if (finished
        && (takenDown || next.filter(c -> CHOOSE_A_CLUSTER.contains(c.name())).isPresent())) {
      return true;
    }
    Rights.Effect effect =
        next.map(command -> CommandCatalog.rights(command).effect()).orElse(Rights.Effect.OTHER);
    // A click on the picture writes to a name that is free in the lesson's cluster only.
    boolean wantsOwn =
        effect == Rights.Effect.READS_FILES
            || (!showsCards && (finished || effect == Rights.Effect.WRITES_FILES));
    return (finished || isAtSummary()) && wantsOwn && lab.workspaces().hasOwnCluster();
  }

  @Override
  public synchronized Optional<String> beforeIdleShutdown() {
    driver.apply(Input.Signal.IDLE_SHUTDOWN);
    if (isIn(Phase.FINISHED)) {
      return Optional.empty();
    }
    driver.checks.stop();
    return Optional.of(CommandVetoes.RESET);
  }

  @Override
  public void close() {
    driver.checks.stop();
  }

  /** Whether the last card so far is the summary of the guided screens or of the lesson. */
  public boolean showsSummary() {
    return driver.cards.hasSummary();
  }
}
