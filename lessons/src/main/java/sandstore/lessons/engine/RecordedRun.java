package sandstore.lessons.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import sandstore.lab.Lab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;
import sandstore.wire.settings.TopologyKind;

/**
 * Plays a lesson as a learner does at the prompt, and keeps the terminal's text. It types the
 * solutions and answers the questions.
 */
final class RecordedRun {
  private static final Duration GRADED_WITH_TASK = Duration.ofSeconds(1);
  private static final int USUAL_NODES = 3;
  private static final int MOST_POLLS = 100;
  private static final int POLL_MILLIS = 20;

  private final Lab lab;
  private final Lesson lesson;
  private final int run;
  private final List<String> shown = Collections.synchronizedList(new ArrayList<>());
  private final Map<String, String> answers = new LinkedHashMap<>();

  /**
   * @param run its number, from 1: each run has another leader and other answers
   */
  RecordedRun(Lab lab, Lesson lesson, int run) {
    this.lab = lab;
    this.lesson = lesson;
    this.run = run;
  }

  /** The terminal's text so far. */
  List<String> shown() {
    return List.copyOf(shown);
  }

  /** The right choice of each question. */
  Map<String, String> answers() {
    return answers;
  }

  /**
   * Plays the lesson from beginning to end.
   *
   * @param folder the lab's working folder
   */
  void play(Path folder) throws TrialException, InterruptedException, IOException {
    String file = copy(lesson, folder);
    shown.add(lesson.id() + ", run " + run + ": " + firstLeader());
    var untilTheLabCloses = lab.addReplyListener(this::show);
    type("lesson start " + file + leader().map(l -> " --leader " + l).orElse(""));
    LessonSession session = LessonSession.in(lab);
    while (!session.isOver()) {
      step(session);
    }
    awaitGrades(session);
    type("quit");
  }

  /** Writes the lesson into the folder, and returns the name of the file. */
  static String copy(Lesson lesson, Path folder) throws IOException {
    String file = lesson.id() + ".md";
    // The lessons that come before this one are not needed, and may be missing.
    Files.writeString(
        folder.resolve(file), lesson.source().replaceFirst("(?m)^prerequisites:.*\\R", ""));
    return file;
  }

  /** The node that leads when the lesson begins; empty where that cannot be chosen. */
  private Optional<String> leader() {
    boolean chosen =
        lesson.setup().runs(TopologyKind.RAFT) && !lesson.setup().pace().equals("manual");
    int nodes = lesson.setup().nodes() == 0 ? USUAL_NODES : lesson.setup().nodes();
    return chosen ? Optional.of("node" + (run % nodes + 1)) : Optional.empty();
  }

  private String firstLeader() {
    var blocks = lesson.screens().get(0).parts(ScreenPart.Typing.class);
    var typed = blocks.flatMap(typing -> typing.lines().stream());
    boolean lessonChooses = typed.anyMatch(t -> t.text().matches("(transfer|elect) .*"));
    return lessonChooses
        ? "the lesson itself chooses the first leader"
        : leader()
            .map(l -> l + " leads first")
            .orElse("another leader could not be chosen on " + lesson.setup().topology());
  }

  private void step(LessonSession session) throws TrialException, InterruptedException {
    Optional<ScreenPart> wanted = session.wanted();
    if (wanted.isEmpty()) {
      awaitGrades(session);
      type("next");
    } else if (wanted.get() instanceof ScreenPart.Question question) {
      List<String> letters = List.copyOf(question.choices().keySet());
      type(new TypedLine(letters.get((run - 1) % letters.size()), false, question.line()));
    } else {
      task(session, (ScreenPart.Task) wanted.get());
    }
  }

  private void task(LessonSession session, ScreenPart.Task task)
      throws TrialException, InterruptedException {
    CheckEvaluator evaluator = session.evaluator();
    long tasks = tasksDone();
    if (!task.byLearner()) {
      String open = SolutionRun.openChecks(task, evaluator);
      throw new TrialException(task.id() + " did not become true by itself: " + open);
    }
    for (TypedLine line : SolutionRun.solution(lesson, task, evaluator)) {
      type(line);
    }
    SolutionRun.awaitDone(lesson, task, evaluator);
    awaitShown(tasks);
    List<String> questions = session.answered();
    var graded =
        evaluator.await(
            () -> questions.stream().allMatch(q -> evaluator.correctChoice(q).isPresent()),
            GRADED_WITH_TASK);
    type("next");
  }

  /** Waits until another thread has shown that the task is done. */
  private void awaitShown(long before) throws InterruptedException {
    for (int i = 0; i < MOST_POLLS && tasksDone() == before; i++) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private long tasksDone() {
    return shown().stream().filter(line -> line.startsWith(LessonText.DONE)).count();
  }

  /** Waits until the answers of this screen are graded. */
  private void awaitGrades(LessonSession session) throws TrialException, InterruptedException {
    for (String question : session.answered()) {
      answers.put(question, SolutionRun.awaitGrade(lesson, question, session.evaluator()));
    }
  }

  private void type(String line) throws TrialException, InterruptedException {
    type(new TypedLine(line, false, 0));
  }

  private void type(TypedLine line) throws TrialException, InterruptedException {
    boolean hidden = !line.isShown();
    if (!hidden) {
      shown.add("");
      shown.add((lab.position().isEmpty() ? "lab" : lab.position()) + "> " + line.text());
    }
    CommandResult outcome = lab.run(line.text(), hidden ? reply -> {} : this::show);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (outcome.status() != 0) {
      shown.add(Style.strip(outcome.outcome() + ": " + outcome.message()));
      if (!outcome.hint().isEmpty()) {
        shown.add(Style.strip("  " + outcome.hint()));
      }
    }
    SolutionRun.requireExpectedOutcome(lesson, line, outcome);
  }

  private void show(Reply reply) {
    if (reply instanceof Reply.Result result) {
      result.text().forEach(line -> shown.add(Style.strip(line)));
    } else if (reply instanceof Reply.Note note) {
      shown.add(Style.strip(note.text()));
    }
  }
}
