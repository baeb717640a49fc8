// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.command;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.CallerPaths;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.OutputKind;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/**
 * Finds and checks the files that {@code lesson}, {@code puzzle} and {@code exercise} write. Each
 * method throws a {@link UsageException} if the file may not be written.
 *
 * @param force whether the user gave {@code --force}
 */
public record LessonOutput(CommandContext context, boolean force) {
  private static final String MARKDOWN = ".md";

  /** A file that replaces no other, because it is edited or cannot be made again. */
  public OutputFile newFile(String named, String extension, String example) throws IOException {
    if (!named.endsWith(extension)) {
      throw new UsageException("name a file that ends in " + extension, example);
    }
    return file(named, OutputKind.NONE);
  }

  /** The page of {@code lesson export}. */
  OutputFile course(String named) throws IOException {
    if (!named.endsWith(MARKDOWN)) {
      throw new UsageException(
          "the page is Markdown: name a file that ends in .md", "lesson export course.md");
    }
    return file(named, kind("lesson export").orEqual());
  }

  /** The results of tests. */
  OutputFile tests(String command, String named) throws IOException {
    if (!isXml(named) && !named.endsWith(MARKDOWN)) {
      throw new UsageException(
          "a report is JUnit's XML or Markdown: name a file that ends in .xml or .md",
          "lesson test --all --report lessons.xml");
    }
    return file(named, kind(command + " test"));
  }

  /** The grades of a class's programs; null if no file is named. */
  public @Nullable OutputFile grades(@Nullable String named) throws IOException {
    OutputFile report = grades("exercise", named);
    if (report != null) {
      announceRefusal(report);
    }
    return report;
  }

  /** Lets the user stop a long grading whose report will probably be refused. */
  public void announceRefusal(OutputFile report) throws IOException {
    if (report.mustBeEqual()) {
      context.note(
          Style.sanitize(report.path().toString())
              + " exists already; without --force, a different report will not replace it");
    }
  }

  /** The same for the command {@code lesson} or {@code puzzle}. */
  @Nullable OutputFile grades(String command, @Nullable String named) throws IOException {
    if (named == null) {
      return null;
    }
    if (!named.endsWith(MARKDOWN) && !isCsv(named)) {
      throw new UsageException(
          "the report is Markdown or CSV: name a file that ends in .md or .csv",
          "--report class.md");
    }
    return file(named, kind(command + " grade").orEqual());
  }

  static boolean isXml(String name) {
    return name.endsWith(".xml");
  }

  static boolean isCsv(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".csv");
  }

  /** Output that this home records for a purpose. */
  public OutputKind kind(String purpose) {
    return OutputKind.of(purpose, context.lab().home());
  }

  /** A file that replaces only one of its kind. */
  public OutputFile file(String named, OutputKind kind) throws IOException {
    return OutputFile.of(context.local(named), kind.orAnyIf(force)).without(paths());
  }

  /** A folder for several files. It need not exist yet. */
  public OutputFolder folder(String named) {
    return new OutputFolder(context.local(named), force, paths());
  }

  /** A new or empty folder, so that no page of an earlier site stays in it. */
  public OutputFolder site(String named) throws IOException {
    OutputFolder folder = folder(named);
    folder.check("index.html", OutputKind.ANY);
    if (!force && Files.exists(folder.path()) && !MoreFiles.listFiles(folder.path()).isEmpty()) {
      throw new UsageException(
          Style.sanitize(named) + " exists and is no empty folder; nothing was written",
          "name a new folder, or --force replaces the pages in it");
    }
    Files.createDirectories(folder.path());
    return folder;
  }

  PathRedactor paths() {
    return CallerPaths.of(context);
  }
}
