// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.CallerPaths;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.Style;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.grade.ItemResult.Fingerprint;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ItemResult.Share;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.Puzzle;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.work.HelpTaken;
import sandstore.lessons.work.ScreenPass;
import sandstore.lessons.work.StoredPasses;
import sandstore.lessons.work.Student;
import sandstore.lessons.work.UngradableException;

/**
 * A lesson or a puzzle. Each task of the learner and each question is one share.
 *
 * @param lesson the teacher's own text; empty if she has none with this id
 * @param bound whether only the work of the submission's student counts
 */
public record LessonItem(String id, Optional<Lesson> lesson, boolean bound) implements Item {
  private static final String NOT_PLAYED = "not played";

  /** The item of an assignment. */
  public static LessonItem assigned(Lesson lesson) {
    return new LessonItem(lesson.id(), Optional.of(lesson), true);
  }

  /** All work on the lesson with this id, with any student id or none. */
  public static LessonItem anyWork(String id, List<Lesson> known) {
    return new LessonItem(id, known.stream().filter(l -> l.id().equals(id)).findFirst(), false);
  }

  @Override
  public String title() {
    return lesson.map(Lesson::kind).orElse("lesson") + " " + id;
  }

  /** A place from before the assignment would skip screens that have no pass. */
  @Override
  public void open(CommandContext context) throws IOException, InterruptedException {
    Lesson played = lesson.orElseThrow();
    Path home = context.lab().home();
    Student student = Student.in(home);
    LessonSession.start(
        context,
        played.withSeed(student.variant(id, Puzzle.MAX_SEED)),
        played.isPuzzle() || skipsWork(home, played),
        false,
        Optional.empty());
  }

  /** Whether the saved place is past a screen with shares that this student has no pass for. */
  public static boolean skipsWork(Path home, Lesson lesson) {
    Student student = Student.in(home);
    int place = Math.min(LearnerProgress.in(home).screen(lesson.id()), lesson.screens().size());
    return IntStream.range(0, place)
        .filter(screen -> gradedParts(lesson.screens().get(screen)).findAny().isPresent())
        .anyMatch(screen -> !StoredPasses.in(home).hasPass(lesson, screen, student));
  }

  /** The tasks and questions that are its shares. */
  public List<ScreenPart> gradedParts() {
    return lesson.stream()
        .flatMap(known -> LessonTexts.withoutRun(known).screens().stream())
        .flatMap(LessonItem::gradedParts)
        .toList();
  }

  private static Stream<ScreenPart> gradedParts(Lesson.Screen screen) {
    return screen.parts().stream()
        .filter(part ->
            part instanceof ScreenPart.Question
                || (part instanceof ScreenPart.Task task && task.byLearner()));
  }

  @Override
  public void collect(SubmissionDraft draft) throws IOException {
    PathRedactor paths = CallerPaths.of(draft.context());
    GradedContents graded =
        GradedContents.of(lesson.or(this::shipped).map(Lesson::source).orElse(""));
    StoredPasses stored = StoredPasses.in(draft.context().lab().home());
    for (Path folder : stored.passFile(id)) {
      ScreenPass pass = StoredPasses.read(folder).orElse(null);
      if (pass == null || (bound && !pass.student().equals(draft.student()))) {
        continue;
      }
      String place = id + "/" + folder.getFileName() + "/";
      draft.describe("lesson " + id + " " + pass.edition());
      for (int number = 1; number <= pass.recordings().size(); number++) {
        draft.add(
            place + ScreenPass.recording(number),
            pass.recordings().get(number - 1).without(paths.keeping(graded)));
      }
      if (pass.help().isEmpty()) {
        String marks = Files.readString(folder.resolve(ScreenPass.MARKS));
        draft.add(place + ScreenPass.MARKS, paths.removeFrom(marks).getBytes(UTF_8));
      }
    }
  }

  private Optional<Lesson> shipped() {
    return LessonCatalog.graded().stream().filter(known -> known.id().equals(id)).findFirst();
  }

  @Override
  public ItemResult read(Submission submission) throws IOException, InterruptedException {
    SortedMap<Integer, ScreenOutcome> screens = new TreeMap<>();
    Map<Integer, String> refused = new HashMap<>();
    List<String> remarks = new ArrayList<>();
    for (String place : submission.places()) {
      if (place.startsWith(id + "/")) {
        try {
          ScreenOutcome outcome = replay(submission, submission.pass(place));
          screens.putIfAbsent(outcome.screen(), outcome);
        } catch (UngradableException e) {
          String why = "it " + Style.sanitize(e.reason());
          refused.put(Integer.parseInt(place.substring(id.length() + 1)), why);
          remarks.add(place + " was not graded: " + why);
        }
      }
    }
    if (bound) {
      remarks.clear(); // the shares have the same reasons
    }
    screens.values().forEach(screen -> remark(screen).ifPresent(remarks::add));
    List<Share> shares = new ArrayList<>();
    String command = "";
    List<Lesson.Screen> all =
        lesson.map(LessonTexts::withoutRun).map(Lesson::screens).orElse(List.of());
    for (int number = 1; number <= all.size(); number++) {
      Optional<ScreenOutcome> outcome = Optional.ofNullable(screens.get(number));
      List<Share> own =
          shares(all.get(number - 1), outcome, refused.getOrDefault(number, NOT_PLAYED));
      shares.addAll(own);
      if (command.isEmpty() && outcome.isPresent() && own.stream().anyMatch(LessonItem::isLost)) {
        command = String.format(Locale.ROOT, "lab replay %s/%02d/1.rec", id, number);
      }
    }
    return new ItemResult(
        shares,
        remarks,
        List.of(),
        command,
        fingerprints(screens.values()),
        bound ? List.of() : List.copyOf(screens.values()),
        "",
        ScreenOutcome.count(screens.values(), HelpTaken::isHint).orElse(null));
  }

  /** A replay takes a tenth of a second, and a class has a thousand. */
  @Override
  public Optional<String> digest(Submission submission) throws IOException {
    return bound ? submission.digest(id + "/", lesson.orElseThrow().source()) : Optional.empty();
  }

  private static boolean isLost(Share share) {
    return share.outcome() == Outcome.MISSED || share.outcome() == Outcome.OWED;
  }

  private ScreenOutcome replay(Submission submission, ScreenPass pass)
      throws UngradableException, InterruptedException {
    Lesson known =
        lesson.orElseThrow(() ->
            new UngradableException("needs the lesson " + id + "; name its folder with --lessons"));
    OptionalInt seed =
        pass.lesson().equals(id) ? known.seedOf(pass.edition()) : OptionalInt.empty();
    if (seed.isEmpty()) {
      throw new UngradableException(
          "is of another edition of "
              + id
              + (bound ? "" : "; name the learner's edition with --lessons"));
    }
    if (bound) {
      submission.requireOwn(pass.student());
      if (!pass.student().hasVariant(known, seed.getAsInt())) {
        throw new UngradableException("is not this student's variant of the puzzle");
      }
    }
    try {
      return EventReplay.evaluate(known.withSeed(seed.getAsInt()), pass);
    } catch (RuntimeException forged) {
      throw new UngradableException("was not written by a lab");
    }
  }

  private static List<Share> shares(
      Lesson.Screen screen, Optional<ScreenOutcome> outcome, String whyNone) {
    List<Share> shares = new ArrayList<>();
    for (ScreenPart part : gradedParts(screen).toList()) {
      if (part instanceof ScreenPart.Task task) {
        String name = "task " + task.id();
        shares.add(
            outcome.map(o -> share(name, task, o)).orElse(new Share(name, Outcome.OWED, whyNone)));
      } else if (part instanceof ScreenPart.Question question) {
        String name = "question " + question.id();
        shares.add(
            outcome
                .map(o -> share(name, question, o.prediction(question.id())))
                .orElse(new Share(name, Outcome.OWED, whyNone))
                .answering(
                    question.withChoices(),
                    outcome.flatMap(o -> o.prediction(question.id()).said()).orElse(""),
                    question.rightAnswer(outcome.flatMap(o -> o.prediction(question.id()).was()))));
      }
    }
    return shares;
  }

  private static Share share(String name, ScreenPart.Task task, ScreenOutcome outcome) {
    if (outcome.took(task.id(), HelpTaken.SOLUTION)) {
      return new Share(name, Outcome.MISSED, ExerciseItem.SOLUTION_SHOWN);
    }
    if (outcome.done().contains(task.id())) {
      return Share.earned(name);
    }
    boolean skipped = outcome.took(task.id(), HelpTaken.SKIPPED);
    return new Share(name, Outcome.OWED, skipped ? "skipped" : "not done");
  }

  private static Share share(
      String name, ScreenPart.Question question, ScreenOutcome.Prediction prediction) {
    if (prediction.said().isEmpty()) {
      return prediction.asked()
          ? new Share(name, Outcome.MISSED, "skipped")
          : new Share(name, Outcome.OWED, "not answered");
    }
    String said = prediction.said().get();
    if (question.kind() == ScreenPart.Question.Kind.SENTENCE) {
      return Share.toRead(name, said);
    }
    return prediction
        .verdict()
        .or(() -> question.isRight(said))
        .map(right ->
            right
                ? Share.earned(name)
                : new Share(name, Outcome.MISSED, "the first answer, " + said + ", is wrong"))
        .orElse(
            new Share(name, Outcome.UNKNOWN, "answered " + said + ", but the run did not test it"));
  }

  private static List<Fingerprint> fingerprints(Collection<ScreenOutcome> screens) {
    return screens.stream()
        .filter(screen -> !screen.fingerprint().isEmpty())
        .map(s ->
            new Fingerprint(Fingerprint.RECORDING, s.lesson() + " " + s.screen(), s.fingerprint()))
        .toList();
  }

  private static Optional<String> remark(ScreenOutcome outcome) {
    String where = outcome.lesson() + ", screen " + outcome.screen() + ": ";
    if (outcome.completed() != outcome.claimed()) {
      return Optional.of(
          "%sclaims %s tasks and answers, and its events show %s"
              .formatted(where, outcome.claimed(), outcome.completed()));
    }
    return outcome.broken().isEmpty()
        ? Optional.empty()
        : Optional.of(where + String.join(", ", outcome.broken()) + " must never be true, and was");
  }
}
