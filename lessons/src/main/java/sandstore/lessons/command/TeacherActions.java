package sandstore.lessons.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.ResultKind;
import sandstore.lessons.catalog.ClassPack;
import sandstore.lessons.catalog.Handout;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.trial.LessonTrial;
import sandstore.lessons.engine.trial.TrialReport;
import sandstore.wire.text.English;

/** The actions of {@code lesson} for teachers. */
final class TeacherActions {

  @ResultKind({"handout", "pack", "site"})
  record Written(Path file, int lessons) {}

  private TeacherActions() {}

  /** Writes all lessons without answers, for printing. */
  static void handout(LessonOutput output, LessonCatalog catalog, String named) throws IOException {
    OutputFile handout = output.newFile(named, ".md", "lesson handout class.md");
    String beside = named.replaceFirst("\\.md$", "-images");
    Handout.Paper paper = Handout.of(catalog.all(), beside.replaceFirst("^.*/", ""));
    OutputFolder images = output.folder(beside);
    for (String name : paper.images().keySet()) {
      images.check(name, OutputKind.NONE);
    }
    for (var image : paper.images().entrySet()) {
      images.file(image.getKey(), OutputKind.NONE).write(image.getValue().bytes()::writeTo);
    }
    handout.write(paper.lines());
    Path file = handout.path();
    output
        .context()
        .result(
            new Written(file, catalog.all().size()),
            "wrote "
                + file
                + ": "
                + count(catalog)
                + ", without answers"
                + (paper.images().isEmpty() ? "" : "; its images are in " + images.path()));
  }

  /** Writes all lessons without solutions, for a class. */
  static void pack(LessonOutput output, LessonCatalog catalog, String named) throws IOException {
    OutputFile pack = output.newFile(named, ".zip", catalog.kind() + " pack class.zip");
    pack.write(out -> ClassPack.write(catalog.all(), out));
    Path file = pack.path();
    output
        .context()
        .result(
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
   * Writes the results of tests, as JUnit's XML or as Markdown, by the file's extension.
   *
   * @param started when the first test started
   */
  static void report(List<LessonTrial.Result> results, Instant started, OutputFile file)
      throws IOException {
    boolean xml = LessonOutput.isXml(file.path().toString());
    file.write(xml ? TrialReport.junit(results, started) : TrialReport.markdown(results));
  }
}
