// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.experiment.Experiment;
import sandstore.lab.experiment.ExperimentScripts;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.exercise.Exercise;
import sandstore.lessons.exercise.PartItem;
import sandstore.lessons.exercise.RuleItem;
import sandstore.lessons.grade.Item;
import sandstore.lessons.grade.LessonItem;
import sandstore.lessons.ownraft.MissingRuleItem;
import sandstore.lessons.ownraft.RaftItem;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;
import sandstore.lessons.script.Linter;
import sandstore.lessons.script.ScreenPart;
import sandstore.ownraft.puzzle.MissingRule;
import sandstore.ownraft.search.RaftStage;
import sandstore.wire.part.PartKind;

/** Finds the items that an assignment names: those of the lab, and files beside the assignment. */
final class ItemCatalog {
  /** In a packed assignment, this file has the teacher's lessons. */
  static final String PACKED_LESSONS = "lessons.zip";

  private static final Pattern RAFT = Pattern.compile("raft(?: up to (?:stage )?(\\w+))?");
  private static final String SCRIPT = ".experiment";

  private final CommandContext context;
  private final Path folder;
  private final List<Lesson> ownLessons = new ArrayList<>();
  private final List<Experiment> ownExperiments = new ArrayList<>();
  private final Set<String> questionIds = new HashSet<>();

  /** Takes the folder of the assignment's file. */
  ItemCatalog(CommandContext context, Path folder) {
    this.context = context;
    this.folder = folder;
  }

  List<Lesson> ownLessons() {
    return List.copyOf(ownLessons);
  }

  List<Experiment> ownExperiments() {
    return List.copyOf(ownExperiments);
  }

  /** Whether an item of any kind could have this name, which is in lower case. */
  static boolean isName(String name) {
    return LessonCatalog.isFile(name)
        || name.endsWith(SCRIPT)
        || ExperimentScripts.SHIPPED.contains(name)
        || parts().contains(name)
        || exercises().contains(name)
        || LessonCatalog.graded().stream().anyMatch(lesson -> lesson.id().equals(name));
  }

  /**
   * The item of this kind and name.
   *
   * @throws UsageException if there is none
   */
  Item item(String kind, String name, List<FencedQuestion> questions)
      throws IOException, LessonException {
    String word = name.toLowerCase(Locale.ROOT);
    return switch (kind) {
      case "lesson", "puzzle" ->
          LessonItem.assigned(lesson(kind, LessonCatalog.isFile(name) ? name : word));
      case "experiment" -> experiment(word.endsWith(SCRIPT) ? name : word, questions);
      case "part" ->
          new PartItem(PartKind.named(word).orElseThrow(() -> unknown(kind, name, parts())));
      default -> exercise(word);
    };
  }

  private Lesson lesson(String kind, String name) throws IOException, LessonException {
    if (!LessonCatalog.isFile(name)) {
      return (kind.equals("puzzle") ? LessonCatalog.puzzles() : LessonCatalog.own())
          .find(name, folder);
    }
    Path packed = folder.resolve(PACKED_LESSONS);
    Lesson lesson =
        Files.exists(packed) && !Files.exists(folder.resolve(name))
            ? LessonCatalog.at(packed, PACKED_LESSONS, _ -> {}).all().stream()
                .filter(one -> one.file().equals(name))
                .findFirst()
                .orElseThrow(() -> missing(name))
            : LessonCatalog.own().find(name, beside(name));
    if (LessonCatalog.graded().stream().anyMatch(own -> own.id().equals(lesson.id()))) {
      throw new UsageException(
          "the lab has a lesson with the id " + lesson.id() + " itself", "give yours another id");
    }
    Set<String> ids = Sets.union(LessonCatalog.ids(), Set.copyOf(lesson.prerequisites()));
    Linter.requirePlayable(lesson, context.lab()::findErrorInLesson, ids);
    if (lesson.questions().findAny().isEmpty()
        && lesson.tasks().noneMatch(ScreenPart.Task::byLearner)) {
      throw new UsageException(name + " has no task and no question, so it can earn no points");
    }
    ownLessons.add(lesson);
    return lesson;
  }

  private Path beside(String name) {
    if (name.contains("/") || name.contains("\0")) {
      throw new UsageException(
          name + " must be in the folder of the assignment", "name it without a folder");
    }
    if (!Files.isRegularFile(folder.resolve(name))) {
      throw missing(name);
    }
    return folder.resolve(name);
  }

  private static UsageException missing(String name) {
    return new UsageException(
        "there is no file " + name + " beside the assignment",
        "assignment pack writes one file for the students that has all");
  }

  private Item experiment(String name, List<FencedQuestion> questions) throws IOException {
    boolean own = name.endsWith(SCRIPT);
    if (!own && !ExperimentScripts.SHIPPED.contains(name)) {
      throw unknown("experiment", name, ExperimentScripts.SHIPPED);
    }
    Experiment experiment =
        own ? ExperimentScripts.read(beside(name)) : ExperimentScripts.shipped(name);
    if (own) {
      ownExperiments.add(experiment);
    }
    ExperimentItem item = ExperimentItem.of(context, experiment, questions);
    for (ExperimentQuestion question : item.graded()) {
      if (!questionIds.add(question.asked().id())) { // assignment answer takes only the id
        throw new FencedQuestion.MistakeException(
            question.line(), "another question has the id " + question.asked().id());
      }
    }
    return item;
  }

  private static Item exercise(String name) {
    Matcher raft = RAFT.matcher(name);
    if (raft.matches()) {
      List<String> stages = Stream.of(RaftStage.values()).map(String::valueOf).toList();
      String last = Objects.requireNonNullElse(raft.group(1), stages.getLast());
      return RaftItem.upTo(RaftStage.named(last).orElseThrow(() -> unknown("stage", last, stages)));
    }
    if (Exercise.CATALOG.names().contains(name)) {
      return new RuleItem(Exercise.CATALOG.named(name));
    }
    return PartKind.named(name)
        .<Item>map(PartItem::new)
        .or(() -> MissingRule.named(name).map(MissingRuleItem::new))
        .orElseThrow(() -> unknown("exercise", name, exercises()));
  }

  private static List<String> exercises() {
    return Streams.concat(
            Stream.of("raft"),
            Exercise.CATALOG.names().stream(),
            Stream.of(MissingRule.values()).map(String::valueOf))
        .toList();
  }

  private static List<String> parts() {
    return Stream.of(PartKind.values()).map(PartKind::word).toList();
  }

  private static UsageException unknown(String kind, String name, List<String> known) {
    return new UsageException(
        "there is no " + kind + " " + name, SpellingSuggestion.hint(name, kind + "s", known));
  }
}
