// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lab.consent.ConsentStore;
import sandstore.lessons.catalog.AddedLessons;
import sandstore.lessons.catalog.Course;
import sandstore.lessons.catalog.CoursePath;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.catalog.PuzzleText;
import sandstore.lessons.course.CourseMap.Item;
import sandstore.lessons.course.CourseMap.Section;
import sandstore.lessons.course.CourseMap.State;
import sandstore.lessons.drill.DrillProgress;
import sandstore.lessons.exercise.Exercise;
import sandstore.lessons.ownraft.RaftExercise;
import sandstore.lessons.ownraft.RaftFolder;
import sandstore.lessons.review.MissedPrediction;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.work.PracticeProgress;
import sandstore.ownraft.contract.ProgramLanguage;
import sandstore.ownraft.puzzle.MissingRule;
import sandstore.ownraft.search.RaftStage;

/** Builds the course map from the catalogues and the learner's files. */
final class CourseMapReader {
  private final Path home;
  private final Path workingFolder;
  private final LearnerProgress progress;
  private final Set<String> finished;

  CourseMapReader(Path home, Path workingFolder) throws IOException {
    this.home = home;
    this.workingFolder = workingFolder;
    progress = LearnerProgress.in(home);
    finished = new PracticeProgress(home).finished();
  }

  CourseMap read() throws IOException {
    List<Section> sections = new ArrayList<>();
    for (CoursePath path : CoursePath.of(LessonCatalog.lessons())) {
      sections.add(new Section(path.title(), path.lessons().stream().map(this::lesson).toList()));
    }
    List<Lesson> added = new AddedLessons(home).all();
    if (!added.isEmpty()) {
      sections.add(new Section("Added lessons", added.stream().map(this::lesson).toList()));
    }
    sections.add(
        new Section("Puzzles", LessonCatalog.puzzles().all().stream().map(this::lesson).toList()));
    sections.add(
        new Section(
            "Break a Raft", Stream.of(MissingRule.values()).map(this::missingRule).toList()));
    sections.add(
        new Section(
            "Exercises with code",
            Stream.concat(Exercise.CATALOG.all().stream().map(this::nodeRule), Stream.of(ownRaft()))
                .toList()));
    sections.add(new Section("Drill and review", List.of(drill(), incident(), review())));
    String firstOpen =
        sections.stream()
            .flatMap(section -> section.items().stream())
            .filter(item -> item.state() != State.DONE)
            .map(Item::id)
            .findFirst()
            .orElse("drill");
    return new CourseMap(sections, next().map(Lesson::id).orElse(firstOpen));
  }

  /** What the learner played last, if it is unfinished; else the next one of the same kind. */
  private Optional<Lesson> next() {
    Optional<Lesson> last =
        LessonCatalog.graded().stream()
            .filter(lesson -> progress.lastPlayed().filter(lesson.id()::equals).isPresent())
            .findFirst();
    return last.filter(lesson -> progress.hasBegun(lesson.id()))
        .or(() ->
            last.filter(Lesson::isPuzzle)
                .flatMap(solved -> PuzzleText.next(LessonCatalog.puzzles().all(), progress)))
        .or(() -> Course.next(LessonCatalog.lessons(), progress));
  }

  private static State state(boolean done, boolean begun) {
    return done ? State.DONE : begun ? State.BEGUN : State.NEW;
  }

  private Item lesson(Lesson lesson) {
    String id = lesson.id();
    List<String> missing = Course.missing(lesson, progress);
    return new Item(
        id,
        lesson.title(),
        state(progress.done(id), progress.hasBegun(id)),
        Course.state(lesson, progress),
        "Concepts: "
            + String.join(", ", lesson.concepts())
            + "."
            + (missing.isEmpty() ? "" : " It builds on " + String.join(", ", missing) + "."),
        lesson.kind() + " start " + id,
        false);
  }

  private Item missingRule(MissingRule rule) {
    boolean solved = finished.contains(rule.toString());
    return new Item(
        "exercise/" + rule,
        rule.subject(),
        state(solved, false),
        solved ? "solved" : "",
        rule.flaw() + " " + rule.goal(),
        "exercise start " + rule,
        true);
  }

  private Item nodeRule(Exercise exercise) {
    boolean passed = finished.contains(exercise.name());
    boolean hasFile = Files.exists(workingFolder.resolve(exercise.fileName()));
    return new Item(
        "exercise/" + exercise.name(),
        exercise.description(),
        state(passed, hasFile),
        passed ? "passed" : hasFile ? "begun" : "",
        "Fix one mistake in "
            + exercise.fileName()
            + ", a class of the real node. It builds on "
            + exercise.lesson()
            + ".",
        exerciseLine(exercise.name(), Stream.of(exercise.fileName())),
        true);
  }

  private Item ownRaft() {
    int stages = RaftStage.values().length;
    long passed =
        Stream.of(RaftStage.values())
            .map(RaftExercise::progressName)
            .filter(finished::contains)
            .count();
    boolean hasFile = new RaftFolder(workingFolder).savedAt() > 0;
    return new Item(
        "exercise/" + RaftExercise.NAME,
        "Write Raft yourself",
        state(passed == stages, hasFile || passed > 0),
        passed + " of " + stages + " stages",
        "Fill in a skeleton. The lab searches for a run that breaks your Raft, and then stores real files with it.",
        exerciseLine(
            RaftExercise.NAME, Stream.of(ProgramLanguage.values()).map(ProgramLanguage::fileName)),
        true);
  }

  /**
   * One key runs this line, so it starts only the learner's own program. The action start refuses
   * to overwrite any other, and names the line that runs it.
   */
  private String exerciseLine(String name, Stream<String> fileNames) {
    List<Path> files = fileNames.map(workingFolder::resolve).filter(Files::exists).toList();
    boolean isOwn = !files.isEmpty() && files.stream().allMatch(new ConsentStore(home)::isOwn);
    return (isOwn ? "exercise run " : "exercise start ") + name;
  }

  private Item drill() throws IOException {
    DrillProgress drill = DrillProgress.in(home);
    return new Item(
        "drill",
        "Drill: play a node",
        state(drill.known() == drill.rules(), drill.begun()),
        drill.known() + " of " + drill.rules() + " rules",
        "You see a node and a message, and choose what the node does. A rule counts once you have applied it correctly.",
        "drill",
        false);
  }

  private static Item incident() {
    return new Item(
        "incident",
        "Incident: find a hidden fault",
        State.NEW,
        "",
        "The lab breaks a cluster in secret. Find out what is wrong, and where, as an operator would.",
        "incident",
        false);
  }

  private Item review() {
    int missed = MissedPrediction.open(progress, finished).size();
    return new Item(
        "review",
        "Review missed predictions",
        state(missed == 0 && !progress.predictions().isEmpty(), missed > 0),
        missed == 0 ? "none to review" : missed + " to review",
        "Answer again the questions that you got wrong. Your first answer stays the graded one.",
        "review",
        false);
  }
}
