package sandstore.lessons.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.ResourceText;
import sandstore.lessons.card.CardWarnings;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.output.Preview;
import sandstore.lessons.engine.trial.LessonTrial;
import sandstore.lessons.engine.trial.LessonTrials;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;
import sandstore.lessons.script.LintError;
import sandstore.lessons.script.Linter;
import sandstore.wire.text.English;

/** The actions of {@code lesson} for authors. */
record AuthorActions(CommandContext context, LessonCatalog catalog) {
  private static final int MOST_AT_ONCE = 8;
  private static final int MOST_TIMES = 1_000;

  /** {@code lesson new}. */
  @ResultKind("lesson")
  record Skeleton(Path file) {}

  /** {@code lesson preview}. */
  @ResultKind("preview")
  record Previewed(List<String> text) {}

  /**
   * {@code lesson lint}.
   *
   * @param warnings the cards that are too long
   */
  @ResultKind("lint")
  record Linted(List<String> mistakes, List<String> warnings) {}

  /** {@code lesson test} has played one path through a lesson. */
  @ResultKind("trial")
  record Played(String lesson, boolean passed, String path, String problem, double seconds) {}

  /** The summary of {@code lesson test}. */
  @ResultKind("trials")
  record Totals(int lessons, long passed, int paths, long seconds) {}

  /** Writes a small complete lesson, for the author to change. */
  static void skeleton(LessonOutput output, String kind, String id) throws IOException {
    if (!id.matches("[a-z0-9][a-z0-9-]{0,39}")) {
      throw new UsageException(
          "a " + kind + "'s id has only small letters, digits and -", kind + " new my-" + kind);
    }
    String text =
        ResourceText.of(
            AuthorActions.class,
            "/sandstore/lessons/" + (kind.equals("puzzle") ? "puzzle.md" : "skeleton.md"));
    OutputFile file = output.newFile(id + ".md", ".md", "");
    file.write(text.replace("my-" + kind, id));
    output
        .context()
        .result(
            new Skeleton(file.path()),
            "wrote " + id + ".md, a small complete " + kind + ": change it",
            "  %1$s start %2$s.md   plays it; %1$s lint and %1$s test check it"
                .formatted(kind, id));
  }

  /** Names the first error of a file. */
  static UsageException refusal(LessonException e, String command) {
    int count = e.mistakes().size();
    String more = count == 1 ? "" : "; " + command + " lint lists all " + count;
    return new UsageException(e.mistakes().get(0).toString(), "nothing was run" + more);
  }

  private Lesson find(String word) throws IOException, LessonException {
    return catalog.find(word, context.local(word));
  }

  /**
   * Finds a lesson, and refuses one with errors.
   *
   * @param others the lesson does not come with the lab, so it must be checked
   */
  Lesson checked(String word, boolean others) throws IOException, LessonException {
    Lesson lesson = find(word);
    if (others || LessonCatalog.isFile(word)) {
      Linter.requirePlayable(lesson, context.lab()::findErrorInLesson, knownIds());
    }
    return lesson;
  }

  private List<LintError> mistakes(Lesson lesson) {
    return Linter.lint(lesson, context.lab()::findErrorInLesson, knownIds());
  }

  /** A lesson of an older format plays in spite of its slips, as it always has. */
  private static List<LintError> warnings(Lesson lesson) {
    return Stream.concat(
            lesson.slips().stream().map(LintError::asWarning), CardWarnings.of(lesson).stream())
        .toList();
  }

  private Set<String> knownIds() {
    Set<String> ids = new HashSet<>(LessonCatalog.ids());
    ids.addAll(catalog.lessonIds());
    return ids;
  }

  /** Shows a lesson as learners read it, with its errors first. */
  void preview(String word) throws IOException, LessonException {
    Lesson lesson = find(word);
    List<String> text = new ArrayList<>();
    mistakes(lesson).forEach(m -> text.add(Style.WARN.of(m)));
    warnings(lesson).forEach(warning -> text.add(Style.WARN.of(warning)));
    text.addAll(Preview.lines(lesson, context.lab()::columns));
    context.result(
        new ScreenResult.LongText(), new Previewed(text.stream().map(Style::strip).toList()), text);
  }

  void lint(List<String> words) throws IOException {
    List<LintError> all = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    for (String word : words) {
      try {
        Lesson lesson = find(word);
        all.addAll(mistakes(lesson));
        warnings(lesson).forEach(warning -> warnings.add(warning.toString()));
      } catch (LessonException e) {
        all.addAll(e.mistakes());
      }
    }
    List<String> text = all.stream().map(LintError::toString).toList();
    List<String> lines = new ArrayList<>(warnings.stream().map(Style.WARN::of).toList());
    lines.addAll(all.isEmpty() ? List.of(Style.GOOD.of("no mistakes")) : text);
    context.result(new Linted(text, warnings), lines);
    if (!all.isEmpty()) {
      throw new ExpectationFailedException(English.count(all.size(), "mistake"));
    }
  }

  /**
   * How lessons are tested.
   *
   * @param times runs of each lesson
   * @param atOnce lessons at a time
   * @param wrongPaths whether wrong paths are played, too
   * @param report file for the results; null for none
   * @param transcript folder for the terminal's text of each run; null for none
   */
  record TestOptions(
      int times,
      int atOnce,
      boolean wrongPaths,
      @Nullable String report,
      @Nullable String transcript,
      OptionalLong detourSeed,
      Duration thinking) {}

  void test(List<String> words, TestOptions options, LessonOutput output)
      throws InterruptedException, IOException, LessonException {
    int times = options.times();
    requireAtOnce(options.atOnce());
    if (times < 1 || times > MOST_TIMES) {
      throw new UsageException("--times is from 1 to " + MOST_TIMES, "--times 20");
    }
    List<Lesson> lessons = new ArrayList<>();
    for (String word : words) {
      lessons.add(checked(word, true));
    }
    String report = options.report();
    OutputFile file = report == null ? null : output.tests(catalog.kind(), report);
    String transcript = options.transcript();
    TranscriptFiles transcripts =
        transcript == null
            ? null
            : TranscriptFiles.of(
                output.folder(transcript), lessons, times, context.lab().settings());
    List<LessonTrial.Result> results = new ArrayList<>();
    Instant started = Instant.now();
    long startNanos = System.nanoTime();
    try (transcripts) {
      Consumer<LessonTrial.Result> print = this::print;
      new LessonTrials(
              context.lab().settings(),
              options.wrongPaths(),
              Optional.ofNullable(transcripts).map(TranscriptFiles::drafts),
              options.detourSeed(),
              options.thinking())
          .play(lessons, times, options.atOnce(), print.andThen(results::add));
      summary(lessons.size(), results, (System.nanoTime() - startNanos) / 1_000_000_000);
      if (options.detourSeed().isPresent()) {
        int slips = results.stream().mapToInt(LessonTrial.Result::slips).sum();
        context.note(
            results.stream().mapToInt(LessonTrial.Result::newClusters).sum()
                + " of "
                + English.count(slips, "wrong move")
                + " needed a new cluster");
      }
    } finally {
      if (file != null) {
        TeacherActions.report(results, started, file); // also after Ctrl-C
      }
    }
    requireAllPassed(results);
  }

  /** {@code lesson site}. */
  void site(String named, List<String> words, int atOnce, LessonOutput output)
      throws InterruptedException, IOException, LessonException {
    requireAtOnce(atOnce);
    Map<String, Lesson> lessons = new LinkedHashMap<>();
    for (String word : words) {
      Lesson lesson = checked(word, true);
      if (lesson.isPuzzle()
          || !lessons.getOrDefault(lesson.id(), lesson).source().equals(lesson.source())) {
        throw new UsageException(
            Style.sanitize(word)
                + (lesson.isPuzzle()
                    ? " is a puzzle, and puzzles stay in the lab"
                    : " has the id of another lesson"),
            "nothing was written");
      }
      lessons.put(lesson.id(), lesson);
    }
    OutputFolder folder = output.site(named);
    context.note(
        "playing "
            + English.count(lessons.size(), "lesson")
            + " on new clusters; each takes a few minutes");
    List<LessonTrial.Result> results = new ArrayList<>();
    ServiceLoader.load(LessonSite.class)
        .findFirst()
        .orElseThrow()
        .write(
            context.lab().settings(),
            List.copyOf(lessons.values()),
            atOnce,
            folder,
            result -> {
              results.add(result);
              print(result);
            });
    long written = results.stream().filter(r -> r.passed() && r.path().equals("cards")).count();
    if (written > 0) {
      Path first = folder.path().resolve("index.html");
      context.result(
          "site",
          new TeacherActions.Written(first, (int) written),
          List.of(
              "wrote " + English.count(written, "lesson") + "; open " + first + " in a browser"));
    }
    requireAllPassed(results);
  }

  private static void requireAtOnce(int atOnce) {
    if (atOnce < 1 || atOnce > MOST_AT_ONCE) {
      throw new UsageException("--at-once is from 1 to " + MOST_AT_ONCE, "--at-once 2");
    }
  }

  private void print(LessonTrial.Result r) {
    context.result(new Played(r.lesson(), r.passed(), r.path(), r.problem(), r.seconds()), line(r));
  }

  private static void requireAllPassed(List<LessonTrial.Result> results) {
    long failed = results.stream().filter(r -> !r.passed()).count();
    if (failed > 0) {
      throw new ExpectationFailedException(
          English.count(failed, "path") + " did not go as the lesson says");
    }
  }

  private void summary(int lessons, List<LessonTrial.Result> results, long seconds) {
    long passed = results.stream().filter(LessonTrial.Result::passed).count();
    String time = String.format(Locale.ROOT, "%d min %02d s", seconds / 60, seconds % 60);
    context.result(
        new Totals(lessons, passed, results.size(), seconds),
        "%s of %s of %s passed, in %s"
            .formatted(
                passed,
                English.count(results.size(), "path"),
                English.count(lessons, catalog.kind()),
                time));
  }

  private static String line(LessonTrial.Result r) {
    String outcome =
        r.passed()
            ? Style.GOOD.of("ok")
            : Style.BAD.of("FAILED") + " " + Style.sanitize(r.problem());
    return String.format(Locale.ROOT, "%5.1f s  %s  %s  ", r.seconds(), r.lesson(), r.path())
        + outcome;
  }
}
