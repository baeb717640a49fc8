package sandstore.lessons.command;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.PAGE;
import static sandstore.lab.Allow.Caller.READ_ONLY;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.LocalPatterns;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.output.OutputFile;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.AddedLessons;
import sandstore.lessons.catalog.Course;
import sandstore.lessons.catalog.CourseTranscript;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.grade.LessonItem;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;
import sandstore.lessons.script.Puzzle;
import sandstore.lessons.work.Student;

/**
 * The action is a parameter and no subcommand: options may stand before it, and the prompt
 * completes a subcommand only directly after the command's name.
 */
@AutoService(LabCommand.class)
@Rights
@Allow(to = PAGE, actions = "list start check reset quit", options = "--again --present --leader")
@Allow(
    to = {LESSON, READ_ONLY},
    actions = "list")
@Command(
    name = "lesson",
    headerHeading = "Lessons",
    description = "Lessons on a real cluster: predict what happens, inject a fault, and observe.",
    footer = {
      "For learners:",
      "  list      shows the course",
      "  start     begins a lesson, or resumes it where you stopped",
      "  check     shows which checks of the current task are met",
      "  reset     restarts the current screen on a new cluster",
      "  quit      ends the lesson",
      "  export    writes your results as Markdown, to a file if you name one",
      "  submit    packs your answers and the cluster's events for your teacher",
      "During a lesson, type next, back, hint, task, undo, retry or skip, or answer a question.",
      "",
      "For authors:",
      "  new ID    writes a small lesson as a template",
      "  lint      finds errors in a lesson file",
      "  preview   shows a lesson as learners will read it",
      "  test      plays a lesson's solutions and wrong paths on new clusters",
      "",
      "For teachers:",
      "  handout   writes the lessons without answers, for printing",
      "  pack      writes a zip file of the lessons without solutions; it has the answers to",
      "            the questions, because the lab grades them",
      "  site      plays lessons, and writes them into a folder as a static web site",
      "  grade     checks submissions again, event by event, and lists the predictions that",
      "            learners got wrong; it accepts zip files, folders, and the zip file",
      "            of a whole class from a learning platform",
      "With --present, you show a lesson to a class. No progress is saved, and the votes of the",
      "class are the answers (a 12 b 7). The command show then types the next line of a solution.",
      "",
      "  lesson list",
      "  lesson start elections",
      "  lesson export course.md",
      "  lesson submit anna.zip; lesson submit anna.zip elections",
      "  lesson grade downloads --report class.md",
      "  lesson grade *.zip --report grades.csv",
      "  lesson start elections --present",
      "  lesson lint my-lesson.md; lesson preview my-lesson.md",
      "  lesson test elections --times 20; lesson test --all --solutions",
      "  lesson test elections --times 3 --transcript runs",
      "  lesson test elections --detours --times 5",
      "  lesson test elections --solutions --think 20s",
      "  lesson handout class.md; lesson pack class.zip",
      "  lesson list --lessons class.zip",
      "  lesson site course; lesson site week1 elections my-lesson.md",
      "",
      "Related words: tutorial, learn, course, teach, guide, tour, study, progress."
    })
public final class LessonCommand implements ImmediateCommand {

  /**
   * {@code lesson export}.
   *
   * @param file if the transcript was written to a file
   * @param text otherwise
   */
  @ResultKind("transcript")
  record Exported(@Nullable Path file, @Nullable List<String> text) {}

  /** {@code lesson list}. */
  @ResultKind("lessons")
  record Lessons(List<Course.LessonFields> lessons) {}

  private static final List<String> ACTIONS =
      List.of(
          "list", "start", "check", "reset", "quit", "export", "submit", "grade", "handout", "pack",
          "site", "new", "lint", "preview", "test");

  /** For completion. */
  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return ACTIONS.iterator();
    }
  }

  /** For completion. */
  static final class Ids implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return LessonCatalog.lessons().stream().map(Lesson::id).iterator();
    }
  }

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      completionCandidates = Actions.class,
      description = "list (the default), start, check ..; see below")
  private String action = "list";

  @Parameters(
      index = "1..*",
      paramLabel = "LESSON",
      completionCandidates = Ids.class,
      description = "an id that lesson list shows, or a file whose name ends in .md")
  private List<String> lessons = List.of();

  @Option(names = "--again", description = "start: restart the lesson from the beginning")
  private boolean again;

  @Option(
      names = "--present",
      description = "start: present the lesson to a class, and save no progress")
  private boolean present;

  @Option(names = "--all", description = "lint and test: all lessons that list shows")
  private boolean all;

  @Option(names = "--times", paramLabel = "N", description = "test: how often to run each lesson")
  private int times = 1;

  @Option(
      names = "--at-once",
      paramLabel = "N",
      description = "test, site: how many lessons run in parallel (default: 2)")
  private int atOnce = 2;

  @Option(names = "--solutions", description = "test: play only the solutions, not the wrong paths")
  private boolean solutions;

  @Option(
      names = "--detours",
      description = "test: make a wrong move in each task, and check that the hints still help")
  private boolean detours;

  @Option(
      names = "--think",
      paramLabel = "TIME",
      converter = Quantities.AsDuration.class,
      description =
          "test: pause at each question and before each line of a solution, as readers do")
  private Duration thinking = Duration.ZERO;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "test: the seed that chooses the wrong moves (default: 1)")
  private long seed = 1;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "test, grade: write the results to this .md file; test also accepts .xml, and grade"
              + " .csv")
  private @Nullable String report;

  @Option(
      names = "--transcript",
      paramLabel = "DIR",
      description = "test: save the terminal output of each run in this folder")
  private @Nullable String transcript;

  @Option(
      names = "--leader",
      paramLabel = "NODE",
      description = "start: make this node the first leader (raft only)")
  private @Nullable String leader;

  @Option(
      names = "--lessons",
      paramLabel = "PATH",
      description = "use the lessons in this folder or zip file")
  private @Nullable String source;

  @Option(
      names = "--force",
      description = "replace an unrelated or edited file with the one that the action writes")
  private boolean force;

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    try {
      runAction(context);
    } catch (LessonException e) {
      throw AuthorActions.refusal(e, "lesson");
    }
  }

  private void runAction(CommandContext context)
      throws InterruptedException, IOException, LessonException {
    if (context.isRemote()) {
      requireNoFile();
    }
    LessonOutput output = new LessonOutput(context, force);
    switch (action) {
      case "list" -> list(context);
      case "start" -> start(context);
      case "check" -> LessonSession.in(context.lab()).check(context);
      case "reset" -> LessonSession.in(context.lab()).reset(context);
      case "quit" -> LessonSession.in(context.lab()).quit(context);
      case "export" -> export(context, output);
      case "submit" -> SubmissionActions.submit(output, lessons);
      case "grade" ->
          SubmissionActions.grade(
              output,
              "lesson",
              source == null ? LessonCatalog.graded() : catalog(context).all(),
              lessons,
              report);
      case "handout" ->
          TeacherActions.handout(output, catalog(context), one("lesson handout class.md"));
      case "pack" -> TeacherActions.pack(output, catalog(context), one("lesson pack class.zip"));
      case "site" -> site(context, output);
      case "new" -> AuthorActions.skeleton(output, "lesson", one("lesson new my-lesson"));
      case "lint" -> author(context).lint(words(context));
      case "preview" -> author(context).preview(one("lesson preview my-lesson.md"));
      case "test" -> {
        if (detours && (solutions || transcript != null)) {
          throw new UsageException(
              "--detours cannot be used with --solutions or --transcript",
              "lesson test elections --detours");
        }
        var options =
            new AuthorActions.TestOptions(
                times,
                atOnce,
                !solutions,
                report,
                transcript,
                detours ? OptionalLong.of(seed) : OptionalLong.empty(),
                thinking);
        author(context).test(words(context), options, output);
      }
      default ->
          throw new UsageException(
              "lesson does not know " + Style.sanitize(action),
              "lesson start NAME plays a lesson; the actions are " + String.join(", ", ACTIONS));
    }
  }

  private void requireNoFile() {
    if (lessons.stream().anyMatch(LessonCatalog::isFile)) {
      throw new UsageException(
          "the page can only play the lab's own lessons",
          "start yours once at the lab's prompt; the course map then has it");
    }
  }

  private AuthorActions author(CommandContext context) throws IOException, LessonException {
    return new AuthorActions(context, catalog(context));
  }

  private LessonCatalog catalog(CommandContext context) throws IOException, LessonException {
    return source == null
        ? LessonCatalog.own()
        : LessonCatalog.at(context.local(source), source, context::note);
  }

  private void list(CommandContext context) throws IOException, LessonException {
    List<Lesson> catalog = catalog(context).all();
    LearnerProgress progress = LearnerProgress.in(context.lab().home());
    var fields = Course.fields(catalog, progress);
    context.result(
        new ScreenResult.LongText(), new Lessons(fields), Course.lines(catalog, progress));
  }

  private void start(CommandContext context)
      throws InterruptedException, IOException, LessonException {
    LessonCatalog catalog = catalog(context);
    LearnerProgress progress = LearnerProgress.in(context.lab().home());
    String id =
        lessons.isEmpty()
            ? Course.next(catalog.all(), progress).map(Lesson::id).orElse("")
            : one("lesson start elections");
    if (id.isEmpty()) {
      throw new UsageException("all lessons are done", "lesson start ID --again plays one again");
    }
    AddedLessons added = new AddedLessons(context.lab().home());
    List<Lesson> earlier =
        source != null || catalog.lessonIds().contains(id) ? List.of() : added.all();
    boolean wasAdded = earlier.stream().anyMatch(copy -> copy.id().equals(id));
    Lesson lesson =
        new AuthorActions(context, wasAdded ? new LessonCatalog(earlier, List.of()) : catalog)
            .checked(id, source != null || wasAdded);
    if (!wasAdded && !lesson.isPuzzle()) {
      added.keep(lesson);
    }
    Student student = Student.in(context.lab().home());
    if (student.isKnown() && lesson.isPuzzle()) {
      lesson = lesson.withSeed(student.variant(lesson.id(), Puzzle.MAX_SEED));
    } else if (student.isKnown()
        && !again
        && !present
        && progress.screen(lesson.id()) < lesson.screens().size()
        && LessonItem.skipsWork(context.lab().home(), lesson)) {
      context.note("for an assignment, an earlier screen is still missing; --again plays them all");
    }
    LessonSession.start(context, lesson, again, present, Optional.ofNullable(leader));
  }

  private void export(CommandContext context, LessonOutput output)
      throws IOException, LessonException {
    List<String> page =
        CourseTranscript.lines(catalog(context).all(), LearnerProgress.in(context.lab().home()));
    if (lessons.isEmpty()) {
      context.result(new Exported(null, page), page);
      return;
    }
    OutputFile file = output.course(one("lesson export course.md"));
    file.write(page);
    context.result(new Exported(file.path(), null), "wrote " + file.path());
  }

  private void site(CommandContext context, LessonOutput output)
      throws InterruptedException, IOException, LessonException {
    if (lessons.isEmpty()) {
      throw new UsageException("name a folder for the site", "lesson site course");
    }
    List<String> named =
        lessons.size() == 1
            ? catalog(context).all().stream().map(Lesson::id).toList()
            : LocalPatterns.expand(context, lessons.subList(1, lessons.size()));
    author(context).site(lessons.get(0), named, atOnce, output);
  }

  private String one(String example) {
    if (lessons.size() != 1) {
      throw new UsageException("name one lesson or file", example);
    }
    return lessons.get(0);
  }

  private List<String> words(CommandContext context) throws IOException, LessonException {
    if (all == lessons.isEmpty()) {
      return all
          ? catalog(context).all().stream().map(Lesson::id).toList()
          : LocalPatterns.expand(context, lessons);
    }
    throw new UsageException(
        all ? "give either lessons or --all" : "name a lesson", "lesson " + action + " elections");
  }
}
