// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.command.LessonOutput;

/**
 * The actions of {@code assignment} for teachers.
 *
 * @param force whether the user gave {@code --force}
 */
record AssigningActions(CommandContext context, boolean force) {
  private static final String TRY_IT =
      "The service will run students' programs. Try it there with one submission first.";
  private static final String REVEALED = "Students see the grade of each answer at once.";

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
    Assignment assignment = AssignmentFiles.open(context, file);
    boolean classroom = options.service().equals(Optional.of(GradeFormat.CLASSROOM50));
    if (classroom ? options.java != null : options.labUrl != null) {
      throw new UsageException("--java is for Gradescope, and --lab-url is for Classroom 50");
    }
    requireFittingId(assignment, classroom);
    Autograder autograder = new Autograder(context, assignment, options.reveal);
    if (classroom) {
      String address = webFolder(Optional.ofNullable(options.labUrl));
      Path lab = autograder.writeFolder(output(), to, address);
      Path folder = context.local(to);
      context.result(new WrittenFile(folder), classroomSteps(folder, lab, address, options.reveal));
      return;
    }
    OutputFile zip = output().newFile(to, ".zip", "assignment autograder week1.md autograder.zip");
    long bytes = autograder.writeZip(zip, Optional.ofNullable(options.java).map(context::local));
    context.result(
        new WrittenFile(zip.path()),
        "wrote %s (%s), with the lab and a Java. Upload it as the autograder."
            .formatted(zip.path(), ByteSizes.of(bytes)),
        "Students must use the e-mail address or the student id that Gradescope has as their id.",
        options.reveal
            ? REVEALED
            : "The grades of answers about experiments are hidden until you publish the grades.",
        TRY_IT);
  }

  /** A service grades only work with an id that it knows, and a new id discards the work. */
  private static void requireFittingId(Assignment assignment, boolean classroom) {
    String rule = assignment.idRule().toLowerCase(Locale.ROOT);
    boolean asksForLogin = rule.contains("github") && !rule.contains("mail");
    if (!rule.isEmpty() && asksForLogin != classroom) {
      throw new UsageException(
          "%s, but the line \"Student id\" asks for \"%s\"; nothing was written"
              .formatted(
                  classroom
                      ? "Classroom 50 knows students only by their GitHub names"
                      : "Gradescope knows no GitHub names",
                  assignment.idRule()),
          "before you hand the file out, write: Student id: "
              + (classroom ? "your GitHub name" : "your e-mail address in Gradescope"));
    }
  }

  /** The address goes into a script, so it has only the plain characters of a URL. */
  private static String webFolder(Optional<String> typed) {
    if (typed.isPresent()
        && (!typed.get().matches("https?://[\\w.~:/%+=-]+") || typed.get().endsWith(".zip"))) {
      throw new UsageException(
          "--lab-url takes the web address of a folder, without a password or a query",
          "such as https://example.org/course/files");
    }
    return typed.map(address -> address.replaceFirst("/+$", "")).orElse("");
  }

  private static List<String> classroomSteps(
      Path folder, Path lab, String address, boolean reveal) {
    String name = MoreFiles.getNameWithoutExtension(lab);
    List<String> text = new ArrayList<>();
    text.add("wrote %s and %s".formatted(folder, lab));
    text.add(
        "1. Publish the zip file, which is the lab without your assignment. Do not commit it.");
    if (address.isEmpty()) {
      text.add("   In its folder, with your GitHub organization as ORG; skip what exists already:");
      text.add("     gh repo create ORG/sandstore-lab-files --public --add-readme");
      text.add(
          "     gh release create %1$s %1$s.zip --repo ORG/sandstore-lab-files --notes lab"
              .formatted(name));
    } else {
      text.add("   Its address must be %s/%s.zip".formatted(address, name));
    }
    text.add("2. Commit the folder as CLASSROOM/autograders/ASSIGNMENT in ORG/classroom50.");
    text.add("3. Give its runtime.json to gh teacher assignment add, with --runtime.");
    text.add(
        "Students must use their GitHub name as their id, and commit the file of assignment submit.");
    text.add(
        reveal
            ? REVEALED
            : "Answers about experiments earn no points there until you repeat this with --reveal.");
    text.add(TRY_IT);
    return text;
  }
}
