// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.command.LessonOutput;

/**
 * The actions of {@code assignment} for teachers.
 *
 * @param force whether the user gave {@code --force}
 */
record AssigningActions(CommandContext context, boolean force) {
  /** {@code assignment new}, {@code pack} and {@code autograder}. */
  @ResultKind("assignment-file")
  record WrittenFile(Path file) {}

  private LessonOutput output() {
    return new LessonOutput(context, force);
  }

  private static String typed(String name) {
    return Style.sanitize(CommandLineParser.quoted(name));
  }

  void create(String name) throws IOException {
    String file = LessonCatalog.isFile(name) ? name : name + ".md";
    OutputFile markdown = output().file(file, OutputKind.NONE);
    markdown.write(AssignmentFiles.starter(MoreFiles.getNameWithoutExtension(markdown.path())));
    context.result(
        new WrittenFile(markdown.path()),
        "wrote " + markdown.path() + "; change its items and points in your editor",
        "  " + Style.NODE.of("assignment lint " + typed(file)) + " checks it");
  }

  void pack(String file, String to) throws IOException {
    Assignment assignment = AssignmentFiles.open(context, file);
    OutputFile zip = output().newFile(to, ".zip", "assignment pack week1.md week1.zip");
    byte[] bytes = AssignmentFiles.pack(assignment);
    zip.write(out -> out.write(bytes));
    context.result(
        new WrittenFile(zip.path()),
        "wrote "
            + zip.path()
            + ", without solutions. A student can read the answers to its questions.",
        "the students type: " + Style.NODE.of("assignment start " + typed(to) + " --student ID"));
  }

  void autograder(String file, String to, GradingOptions options)
      throws IOException, InterruptedException {
    Autograder autograder = new Autograder(context, AssignmentFiles.open(context, file));
    String runs =
        "The service will run students' programs. Try it there with one submission first.";
    if (options.service().orElse(GradeFormat.GRADESCOPE) == GradeFormat.CLASSROOM50) {
      Path folder = output().site(to).path();
      autograder.writeFolder(folder);
      context.result(
          new WrittenFile(folder),
          "wrote "
              + folder
              + ". Commit it as CLASSROOM/autograders/ASSIGNMENT, with Java 25 as the runtime.",
          "Students must use their GitHub name as their id, and commit the file of assignment submit.",
          runs);
      return;
    }
    OutputFile zip = output().newFile(to, ".zip", "assignment autograder week1.md autograder.zip");
    long bytes = autograder.writeZip(zip, Optional.ofNullable(options.java).map(context::local));
    context.result(
        new WrittenFile(zip.path()),
        "wrote "
            + zip.path()
            + " ("
            + ByteSizes.of(bytes)
            + "), with the lab and a Java. Upload it as the autograder.",
        "Students must use the e-mail address that Gradescope has as their id.",
        runs);
  }
}
