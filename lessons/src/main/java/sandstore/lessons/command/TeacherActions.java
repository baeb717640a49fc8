package sandstore.lessons.command;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.ClassPack;
import sandstore.lessons.catalog.Handout;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.trial.LessonTrial;
import sandstore.lessons.engine.trial.TrialReport;
import sandstore.wire.text.English;

/** The actions of {@code lesson} for teachers. */
final class TeacherActions {
  private static final String JUNIT = ".xml";
  private static final String MARKDOWN = ".md";

  @ResultKind({"handout", "pack", "site"})
  record Written(Path file, int lessons) {}

  private TeacherActions() {}

  /** Writes all lessons without answers, for printing. */
  static void handout(CommandContext context, LessonCatalog catalog, String named)
      throws IOException {
    Path file = newFile(context, named, MARKDOWN, "lesson handout class.md");
    Files.write(file, Handout.lines(catalog.all()), StandardOpenOption.CREATE_NEW);
    context.result(
        new Written(file, catalog.all().size()),
        "wrote " + file + ": " + count(catalog) + ", without answers");
  }

  /** Writes all lessons without solutions, for a class. */
  static void pack(CommandContext context, LessonCatalog catalog, String named) throws IOException {
    Path file = newFile(context, named, ".zip", catalog.kind() + " pack class.zip");
    ClassPack.write(catalog.all(), file);
    context.result(
        "pack",
        new Written(file, catalog.all().size()),
        List.of(
            "wrote " + file + ": " + count(catalog) + ", without solutions",
            "It has the hints, and the answers to all questions, because the lab grades them.",
            "  %1$s list --%1$ss %2$s".formatted(catalog.kind(), named)));
  }

  private static String count(LessonCatalog catalog) {
    return English.count(catalog.all().size(), catalog.kind());
  }

  /**
   * The file for the results of tests.
   *
   * @throws UsageException if it cannot be written there
   */
  static Path report(CommandContext context, String named) {
    if (!named.endsWith(JUNIT) && !named.endsWith(MARKDOWN)) {
      throw new UsageException(
          "a report is JUnit's XML or Markdown: name a file that ends in .xml or .md",
          "lesson test --all --report lessons.xml");
    }
    return inExistingFolder(context, named);
  }

  private static Path inExistingFolder(CommandContext context, String named) {
    Path file = context.local(named);
    Path folder = file.getParent();
    if (folder == null || !Files.isDirectory(folder)) {
      throw new UsageException(
          "there is no local folder " + folder, "name a file in one that exists");
    }
    return file;
  }

  /**
   * The file for grades, in Markdown or CSV.
   *
   * @throws UsageException if it cannot be written there
   */
  static Path grades(CommandContext context, String named) {
    if (!named.endsWith(MARKDOWN) && !isCsv(named)) {
      throw new UsageException(
          "the report is Markdown or CSV: name a file that ends in .md or .csv",
          "--report class.md");
    }
    return inExistingFolder(context, named);
  }

  static boolean isCsv(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".csv");
  }

  /**
   * Writes the results of tests, as JUnit's XML or as Markdown, by the file's extension.
   *
   * @param started when the first test started
   */
  static void report(List<LessonTrial.Result> results, Instant started, Path file)
      throws IOException {
    boolean xml = file.toString().endsWith(JUNIT);
    Files.write(file, xml ? TrialReport.junit(results, started) : TrialReport.markdown(results));
  }

  /** A folder for several files. It is made if it is missing. */
  static Path folder(CommandContext context, String named) throws IOException {
    Path folder = context.local(named);
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new UsageException(
          Style.sanitize(named) + " is a file", "name a folder: --transcript runs");
    }
    return Files.createDirectories(folder);
  }

  /** A new or empty folder, so that no page of an earlier site stays in it. */
  static Path siteFolder(CommandContext context, String named) throws IOException {
    Path folder = context.local(named);
    String[] present = folder.toFile().list();
    if (Files.exists(folder) && (present == null || present.length > 0)) {
      throw new UsageException(
          Style.sanitize(named) + " exists and is no empty folder; nothing was written",
          "name a new folder: lesson site course");
    }
    return Files.createDirectories(folder);
  }

  /** A file that does not exist yet. */
  static Path newFile(CommandContext context, String named, String extension, String example)
      throws IOException {
    if (!named.endsWith(extension)) {
      throw new UsageException("name a file that ends in " + extension, example);
    }
    Path file = context.local(named);
    if (Files.exists(file)) {
      throw new FileAlreadyExistsException(Style.sanitize(named));
    }
    return file;
  }
}
