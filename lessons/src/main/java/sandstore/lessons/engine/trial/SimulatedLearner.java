// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.LinePlayer;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.checks.CheckEvaluator;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.engine.input.OffScriptException;
import sandstore.lessons.engine.input.TaskSolver;
import sandstore.lessons.engine.machine.LessonState;
import sandstore.lessons.engine.machine.LessonStep;
import sandstore.lessons.engine.machine.LessonSteps;
import sandstore.lessons.engine.machine.Phase;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.FrontMatter;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonImage;
import sandstore.lessons.script.LessonSetup;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;
import sandstore.wire.settings.TopologyFeature;

/**
 * Takes a lesson as a learner does: it reads the state of the session, and types a command. Every
 * test of a lesson plays through it.
 */
final class SimulatedLearner {
  private static final Duration GRADED = Duration.ofSeconds(5L * TaskSolver.SLACK);
  private static final int USUAL_NODES = 3;

  private final Lab lab;
  private final Lesson lesson;
  private final LearnerScreen screen;
  private final Duration thinking;
  private final Map<String, String> grades = new LinkedHashMap<>();

  /**
   * @param thinking the pause at each question, and before each line of a task
   */
  SimulatedLearner(Lab lab, Lesson lesson, LearnerScreen screen, Duration thinking) {
    this.lab = lab;
    this.lesson = lesson;
    this.screen = screen;
    this.thinking = thinking;
  }

  LessonSession session() {
    return LessonSession.in(lab);
  }

  /** The number of nodes among which the first leader can be chosen; 0 where it cannot. */
  static int possibleLeaders(Lesson lesson) {
    LessonSetup setup = lesson.setup();
    if (!setup.has(TopologyFeature.CONSENSUS)
        || setup.pace().equals("manual")
        || lesson.isPuzzle()) {
      return 0;
    }
    return setup.nodes() == 0 ? USUAL_NODES : setup.nodes();
  }

  /** Starts the lesson, from a copy in the lab's working folder unless it comes with the lab. */
  void start() throws OffScriptException, InterruptedException, IOException {
    String name = lesson.id();
    if (LessonCatalog.graded().stream().noneMatch(own -> own.source().equals(lesson.source()))) {
      name += ".md";
      // The lessons that come before this one are not needed, and may be missing.
      Path folder = lab.settings().workingFolder();
      Files.writeString(
          folder.resolve(name), FrontMatter.without("prerequisites", lesson.source()));
      for (LessonImage image : lesson.images()) {
        MoreFiles.createParentDirectories(folder.resolve(image.name()));
        Files.write(folder.resolve(image.name()), image.bytes().toByteArray());
      }
    }
    String seed = lesson.isPuzzle() ? " --seed " + lesson.seed() : "";
    String leader =
        screen
            .firstLeader()
            .filter(node -> node.number() <= possibleLeaders(lesson))
            .map(node -> " --leader " + node)
            .orElse("");
    CommandResult result = screen.type(lesson.kind() + " start " + name + seed + leader);
    if (result.status() != 0) {
      throw new OffScriptException(
          "it did not start: " + inOriginal(Style.strip(result.message())));
    }
    requireNoSurprise();
  }

  /** Plays to the end with the solutions. Returns the right choice of each question. */
  Map<String, String> finish() throws OffScriptException, InterruptedException {
    while (lab.card().kind() != Card.Kind.END) {
      if (!screen.readsToTheEnd() && session().showsSummary()) {
        return grades;
      }
      step();
    }
    screen.read(lab.card());
    awaitEndOfScreen();
    for (ScreenPart.Question question : lesson.questions().toList()) {
      if (!grades.containsKey(question.id())) {
        throw new OffScriptException(question.id() + " was not graded before its screen ended");
      }
    }
    return grades;
  }

  /** The task at which the lesson waits for the learner. */
  Optional<ScreenPart.Task> openTask() {
    LessonState state = session().state();
    LessonStep step = session().steps().get(state.place());
    return step.is(LessonStep.Kind.TASK)
            && state.phase() != Phase.READING
            && lab.card().kind() == Card.Kind.TASK
        ? Optional.of(session().steps().task(step))
        : Optional.empty();
  }

  /** Leaves the present card: it answers the question, or types the solution of the task. */
  void step() throws OffScriptException, InterruptedException {
    LessonState state = session().state();
    LessonStep step = session().steps().get(state.place());
    grades.putAll(state.grades());
    screen.read(lab.card());
    if (lab.card().asks()) {
      TimeUnit.MILLISECONDS.sleep(thinking.toMillis());
      command(answer());
      return;
    }
    if (state.phase() == Phase.NOT_YET || openTask().isPresent()) {
      solver().solve(session().steps().task(step));
      session().checks().awaitResults();
      screen.read(lab.card());
    }
    if (session().steps().restOfScreen(state.place() - 1).stream()
        .skip(state.phase() == Phase.READING ? 0 : 1)
        .noneMatch(later ->
            later.is(
                LessonStep.Kind.LINE,
                LessonStep.Kind.QUESTION,
                LessonStep.Kind.TASK,
                LessonStep.Kind.EXPECT))) {
      awaitEndOfScreen();
    }
    command("next");
  }

  TaskSolver solver() {
    return new TaskSolver(
        lab,
        lesson,
        session().checks(),
        line -> {
          if (!line.isShown()) {
            return session().player(reply -> {}).play(line);
          }
          TimeUnit.MILLISECONDS.sleep(thinking.toMillis());
          return screen.typeForLesson(session(), line);
        });
  }

  /** Types a command that moves the lesson. It must succeed, and so must the lesson's lines. */
  private void command(String line) throws OffScriptException, InterruptedException {
    LinePlayer<TypedLine> player = typed -> screen.type(typed.text());
    CommandResult result = player.play(TypedLine.of(line));
    requireNoSurprise();
    if (result.status() != 0) {
      throw new OffScriptException(line + ": " + Style.strip(result.message()));
    }
  }

  /** The command that answers the open question. */
  String answer() {
    LessonSteps steps = session().steps();
    ScreenPart.Question question = steps.question(steps.get(session().state().place()));
    return "answer "
        + switch (question.kind()) {
          case CHOICE -> screen.choose(lab.card().choices());
          case NUMBER -> question.number().orElseThrow().plain();
          case SENTENCE -> "A sentence of the learner.";
        };
  }

  /** A line of the lesson that has failed says more than the command that it has stopped. */
  void requireNoSurprise() throws OffScriptException {
    if (session().surprise().isPresent()) {
      throw new OffScriptException(inOriginal(session().surprise().get()));
    }
  }

  /** The session has read a copy of the author's file, with the same lines. */
  private String inOriginal(String message) {
    return message.replaceFirst(
        "^" + lesson.id() + "\\.md(?=:)", Matcher.quoteReplacement(lesson.file()));
  }

  /**
   * A reader is slower than the last events of a screen, which decide its questions and moments.
   */
  private void awaitEndOfScreen() throws OffScriptException, InterruptedException {
    CheckEvaluator checks = session().checks().evaluator();
    Duration timeout = lesson.setup().atPace(GRADED);
    Lesson.Screen present =
        lesson.screens().get(session().steps().get(session().state().place()).screen());
    for (ScreenPart.Question question : present.parts(ScreenPart.Question.class).toList()) {
      String id = question.id();
      if (!checks.await(() -> checks.correctChoice(id).isPresent(), timeout)) {
        throw new OffScriptException(
            id + " cannot be graded: none or several of its choices are right");
      }
      grades.put(id, checks.correctChoice(id).orElseThrow());
    }
    session().checks().awaitResults();
    requireNoSurprise();
    for (CardSpan card : present.cards()) {
      if (card.moment().isPresent() && !checks.await(() -> checks.moment(card) > 0, timeout)) {
        throw new OffScriptException(
            "%s:%s: the condition of this moment never became true"
                .formatted(lesson.file(), card.moment().get().line()));
      }
    }
  }
}
