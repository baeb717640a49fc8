// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.grade.GradingLimits;

/** The options of {@code assignment grade} and {@code assignment autograder}. */
final class GradingOptions {
  /** For completion. */
  static final class Services implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("gradescope", "classroom50").iterator();
    }
  }

  @Option(
      names = "--roster",
      paramLabel = "FILE",
      description = "grade: the students of the class, as CSV or with one id on each line")
  @Nullable String roster;

  @Option(
      names = "--id-column",
      paramLabel = "TITLE",
      description = "grade: the roster's column of ids, in any language; can be repeated")
  List<String> idColumns = List.of();

  @Option(
      names = "--return",
      paramLabel = "FILE",
      description = "grade: write the roster with the grades, for the import of Canvas or Moodle")
  @Nullable String returned;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "grade: write the grades to this .csv, .md, .json or .xml file; can be repeated")
  List<String> reports = List.of();

  @Option(
      names = "--feedback",
      paramLabel = "DIR",
      description = "grade: write a page of feedback for each student into this folder")
  @Nullable String feedback;

  @Option(
      names = "--decisions",
      paramLabel = "FILE",
      description = "grade: the file of your decisions (default: week1.decisions beside week1.md)")
  @Nullable String decisions;

  @Option(
      names = "--for",
      paramLabel = "SERVICE",
      completionCandidates = Services.class,
      description =
          "gradescope (the default of autograder) or classroom50; grade: write the report in its format")
  private @Nullable String service;

  @Option(
      names = "--pass-mark",
      paramLabel = "MARK",
      description = "grade: such as 60%% or 30points (default: as in the assignment)")
  @Nullable String passMark;

  @Option(
      names = "--run-programs",
      description = "grade, open, check: run the programs of other people without a question")
  boolean runPrograms;

  @Option(
      names = "--allow",
      paramLabel = "WHAT",
      description = "grade, check: " + GradingLimits.ALLOW_HELP)
  List<String> allowances = List.of();

  @Option(
      names = "--time-limit",
      paramLabel = "TIME",
      converter = Quantities.AsDuration.class,
      description =
          "grade: for the test of one program; after it, its points are unknown (default: 10m)")
  Duration timeLimit = Duration.ofMinutes(10);

  @Option(names = "--again", description = "grade: also run the programs whose results are saved")
  boolean again;

  @Option(
      names = "--java",
      paramLabel = "DIR",
      description = "autograder: pack this Java for Linux on x86-64, in place of the lab's own")
  @Nullable String java;

  @Option(
      names = "--lab-url",
      paramLabel = "URL",
      description =
          "autograder: the web folder from which Classroom 50 gets the lab (default: a release in your organization)")
  @Nullable String labUrl;

  @Option(
      names = "--reveal",
      description =
          "autograder, grade --for: show students the grades of answers that they can still change")
  boolean reveal;

  /** The format of the service that {@code --for} names. */
  Optional<GradeFormat> service() {
    return Optional.ofNullable(service)
        .map(word ->
            Stream.of(GradeFormat.GRADESCOPE, GradeFormat.CLASSROOM50)
                .filter(format -> format.name().equalsIgnoreCase(word.replaceAll("[ -]", "")))
                .findFirst()
                .orElseThrow(() ->
                    new UsageException(
                        "there is no service " + Style.sanitize(word),
                        "the services are gradescope and classroom50")));
  }
}
