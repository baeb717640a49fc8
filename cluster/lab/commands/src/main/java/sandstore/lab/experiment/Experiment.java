// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Iterables;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.LineLimits;
import sandstore.lab.syntax.MarkedLine;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;

/**
 * A parsed script.
 *
 * @param name of its file, without the extension
 * @param published what a paper reports, by the name of a variant
 * @param about paragraphs that explain the result
 * @param trials of each variant, unless the command line gives another number
 * @param block the trials of a variant that share a new cluster; 0 lets {@link TrialSchedule}
 *     choose
 * @param programs the folder of the files that {@code part use} may start; empty if it may start
 *     none
 */
public record Experiment(
    String name,
    String text,
    String title,
    List<Variable> variables,
    Map<String, String> published,
    List<String> about,
    List<Step> setup,
    int trials,
    int block,
    List<Step> steps,
    Optional<Path> programs) {
  static final String EXTENSION = ".experiment";
  static final int MAX_BYTES = 64 << 10;
  static final int MAX_VARIABLES = 2;
  static final int MAX_VARIANTS = 24;
  static final int MAX_TRIALS = 1000;
  static final int MAX_MEASURES = 8;

  /** A setting, and the values that the experiment gives it. */
  record Variable(String name, List<String> values) {}

  /**
   * A line of the setup or of a trial. Its variables are not filled in yet.
   *
   * @param number of the line, from 1
   * @param measure the name of what it measures, or empty
   * @param text commands, or the expression of a {@link Kind#VALUE}
   */
  record Step(int number, Kind kind, String measure, String text) {
    enum Kind {
      COMMANDS,
      DURATION,
      VALUE
    }
  }

  /** The same, with the right to start the programs of parts in this folder. */
  public Experiment withPrograms(Path folder) {
    return new Experiment(
        name,
        text,
        title,
        variables,
        published,
        about,
        setup,
        trials,
        block,
        steps,
        Optional.of(folder));
  }

  /**
   * The names of the files that a command starts as parts. The name of an example has no dot and no
   * slash.
   */
  static Stream<String> programsOf(Statement statement) {
    return statement.name().equalsIgnoreCase("part")
        ? statement.values().stream().filter(CharMatcher.anyOf("./")::matchesAnyOf)
        : Stream.empty();
  }

  /** The names of the files that any variant starts as parts. */
  List<String> programNames() {
    return variants().stream()
        .flatMap(variant -> statements(allSteps().toList(), variant))
        .flatMap(Experiment::programsOf)
        .distinct()
        .toList();
  }

  /** Each combination of values. The first variable changes most slowly. */
  List<Variant> variants() {
    return Variant.all(variables);
  }

  /** The names of the variants, in the order of their numbers. */
  public List<String> variantNames() {
    return variants().stream().map(Variant::name).toList();
  }

  /** The names of the measures, in the order of the script. */
  public List<String> measureNames() {
    return measures().stream().map(Step::measure).toList();
  }

  /** Whether a measure is an amount for each second, such as {@code bench.perSecond}. */
  public boolean measuresRate(String measure) {
    return measures().stream()
        .filter(step -> step.kind() == Step.Kind.VALUE && step.measure().equals(measure))
        .anyMatch(step -> step.text().matches("\\w+\\.\\w*[pP]erSecond"));
  }

  List<Step> measures() {
    return steps.stream().filter(step -> step.kind() != Step.Kind.COMMANDS).toList();
  }

  /** The steps of a cluster's last trial. It need not start nodes again, and wait for them. */
  List<Step> lastSteps(Variant variant) {
    int measured = steps.indexOf(Iterables.getLast(measures())) + 1;
    boolean onlyRestarts =
        statements(steps.subList(measured, steps.size()), variant)
            .allMatch(statement -> statement.runs("start", "wait healthy", "transfer"));
    return onlyRestarts ? steps.subList(0, measured) : steps;
  }

  Stream<Step> allSteps() {
    return Stream.concat(setup.stream(), steps.stream());
  }

  /** The commands of these steps, for one variant. */
  static Stream<Statement> statements(List<Step> steps, Variant variant) {
    return steps.stream()
        .filter(step -> step.kind() != Step.Kind.VALUE)
        .flatMap(step -> new MarkedLine(variant.fill(step.text(), 1, 1)).statements().stream());
  }

  /**
   * A trial that starts a cluster needs an empty home, and one that starts a job needs it to be job
   * 1.
   */
  boolean needsNewClusterForEachTrial() {
    return variants().stream()
        .flatMap(variant -> statements(steps, variant))
        .anyMatch(statement -> statement.name().equals("up") || statement.background());
  }

  /** A mistake in the script. */
  static UsageException mistake(String name, int line, String message, String hint) {
    return new UsageException(
        Style.sanitize(name + EXTENSION + ", line " + line + ": " + LineLimits.shorten(message)),
        hint);
  }
}
