package sandstore.lessons.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.command.shared.LocalPatterns;
import sandstore.lab.output.OutputFile;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.PathPattern;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.grade.ClassReport;
import sandstore.lessons.grade.Grader;
import sandstore.lessons.grade.HandIn;
import sandstore.lessons.grade.LessonItem;
import sandstore.lessons.grade.SavedVerdicts;
import sandstore.lessons.grade.Submission;
import sandstore.lessons.grade.SubmissionDraft;
import sandstore.lessons.grade.SubmissionFinder;
import sandstore.lessons.page.MarkdownText;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.work.StoredPasses;
import sandstore.wire.text.English;

/** The actions {@code lesson submit} and {@code lesson grade}. */
public final class SubmissionActions {
  private static final String SUBMIT = "lesson submit anna.zip";

  private static final String GRADE =
      "lesson grade anna.zip ben.zip; lesson grade downloads --report class.md";

  /**
   * {@code lesson submit}.
   *
   * @param screens the submitted screens of each lesson
   */
  @ResultKind("submission")
  record Submitted(Path file, Map<String, Integer> screens) {}

  /** The report was written to a file. */
  @ResultKind("grades")
  record Written(Path file) {}

  private SubmissionActions() {}

  /** Packs the saved work of these lessons, or of all, into a file. */
  static void submit(LessonOutput output, List<String> words) throws IOException {
    CommandContext context = output.context();
    if (words.isEmpty()) {
      throw new UsageException("name the file to write", SUBMIT);
    }
    OutputFile zip = output.newFile(words.get(0), ".zip", SUBMIT);
    Path file = zip.path();
    Path home = context.lab().home();
    StoredPasses passes = StoredPasses.in(home);
    List<String> wanted = words.subList(1, words.size());
    List<String> lessons = wanted.isEmpty() ? passes.lessons() : wanted;
    for (String lesson : lessons) {
      if (!passes.lessons().contains(lesson)) {
        throw new UsageException(
            "there is no saved work for " + Style.sanitize(lesson),
            "lesson start " + Style.sanitize(lesson));
      }
    }
    if (lessons.isEmpty()) {
      throw new UsageException("nothing has been played yet", "lesson start elections");
    }
    Map<String, Integer> screens = new LinkedHashMap<>();
    lessons.forEach(lesson -> screens.put(lesson, passes.passFile(lesson).size()));
    List<LessonItem> items = lessons.stream().map(id -> LessonItem.anyWork(id, List.of())).toList();
    long bytes = zip.write(SubmissionDraft.of(context, items, Submission.Cover.NONE)::writeTo);
    if (LessonSession.isUnfinished(context.lab())) {
      context.note("the current screen is not included yet");
    }
    List<String> lines = new ArrayList<>();
    lines.add("wrote " + file + " (" + ByteSizes.of(bytes) + ")");
    screens.forEach((id, n) -> lines.add("  " + id + ": " + English.count(n, "screen")));
    lines.add(
        Style.DIM.of(
            "  it holds the cluster's events and your answers, and nothing else of this computer"));
    context.result(new Submitted(file, screens), lines);
  }

  /** A file, a folder, or a pattern. {@code *.zip} also matches {@code A.ZIP}. */
  private static List<Path> named(CommandContext context, String word) {
    List<Path> found =
        context
            .pattern(word)
            .map(typed -> new PathPattern(typed.text().replaceFirst("\\.zip$", ".[zZ][iI][pP]")))
            .map(context::localMatches)
            .filter(matches -> !matches.isEmpty())
            .orElseGet(() -> LocalPatterns.existing(context, word));
    if (found.isEmpty()) {
      throw new UsageException(
          "there is no file " + Style.sanitize(word),
          "name a zip file, or a folder with such files");
    }
    return found;
  }

  /** Grades all submissions in these files. */
  static void grade(
      LessonOutput output,
      String command,
      List<Lesson> lessons,
      List<String> words,
      @Nullable String report)
      throws IOException, InterruptedException {
    CommandContext context = output.context();
    if (words.isEmpty()) {
      throw new UsageException("name the files to grade", GRADE);
    }
    OutputFile to = output.grades(command, report);
    try (SubmissionFinder finder = new SubmissionFinder()) {
      Grader grader = new Grader(context, SavedVerdicts.NONE, Optional.empty());
      report(context, ClassReport.ofLessons(grader, find(finder, context, words), lessons), to);
    }
  }

  /** All submissions in the files, folders and patterns that these arguments name. */
  public static List<HandIn> find(
      SubmissionFinder finder, CommandContext context, List<String> words) throws IOException {
    for (Path file : paths(context, words)) {
      finder.search(file);
    }
    return finder.found();
  }

  /** The files and folders that these words name. */
  public static List<Path> paths(CommandContext context, List<String> words) {
    return words.stream().flatMap(word -> named(context, word).stream()).toList();
  }

  /** Shows the grades, or writes them to a file. Fails afterwards if a submission has remarks. */
  public static void report(CommandContext context, ClassReport grades, @Nullable OutputFile to)
      throws IOException {
    List<String> lines = grades.lines();
    if (to == null) {
      String page = String.join("\n", lines);
      context.result(grades.fields(), MarkdownText.lines(page, context.lab().columns()));
    } else {
      boolean csv = LessonOutput.isCsv(to.path().toString());
      to.write(csv ? grades.csv() : String.join("\n", lines) + "\n");
      context.result(new Written(to.path()), "wrote " + to.path());
    }
    if (grades.withRemarks() > 0) {
      throw new ExpectationFailedException(
          "%s of %s submissions have remarks%s"
              .formatted(grades.withRemarks(), grades.size(), to == null ? "" : ": " + to.path()));
    }
  }
}
