// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.base.Ascii;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.CommandSource;
import sandstore.lab.Lab;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.syntax.MarkedLine;
import sandstore.lab.syntax.PathPattern;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.settings.TopologyKind;
import sandstore.wire.text.English;

/** Finds the mistakes in the commands of an experiment, for each variant. It starts nothing. */
final class ExperimentCheck {
  /** They would end the trials' clusters, or make their times meaningless. */
  private static final Set<String> REFUSED = Set.of("experiment", "clock");

  private static final Pattern NODE = Pattern.compile("\\bnode([0-9]{1,9})\\b");

  private final Experiment experiment;
  private final Lab lab;
  private final Map<String, ChartUnit> units = new LinkedHashMap<>();
  private final Set<String> checked = new HashSet<>();

  private ExperimentCheck(Experiment experiment, Lab lab) {
    this.experiment = experiment;
    this.lab = lab;
  }

  /**
   * Returns the unit of each measure, in the order of the script.
   *
   * @throws UsageException with the line of the first mistake
   */
  static Map<String, ChartUnit> run(Experiment experiment, Lab lab) {
    ExperimentCheck check = new ExperimentCheck(experiment, lab);
    experiment.variants().forEach(check::check);
    return check.units;
  }

  private void check(Variant variant) {
    List<Statement> all = Experiment.statements(experiment.allSteps().toList(), variant).toList();
    for (Experiment.Step step : experiment.allSteps().toList()) {
      String text = variant.fill(step.text(), 1, 1);
      try {
        if (step.kind() == Experiment.Step.Kind.VALUE) {
          var before =
              Experiment.statements(
                  experiment.steps().subList(0, experiment.steps().indexOf(step)), variant);
          units.putIfAbsent(step.measure(), MeasuredValue.of(text, lab, before.toList()).unit());
        } else {
          checkCommands(new MarkedLine(text), all);
          requireFixedPrograms(text, variant.fill(step.text(), 2, 2));
        }
      } catch (UsageException e) {
        String where =
            text.equals(step.text()) || variant.values().isEmpty()
                ? ""
                : "with " + variant.name() + ": ";
        throw Experiment.mistake(
            experiment.name(), step.number(), where + e.getMessage(), e.hint());
      }
      if (step.kind() == Experiment.Step.Kind.DURATION) {
        units.put(step.measure(), ChartUnit.MILLIS);
      }
    }
    if (all.stream().noneMatch(statement -> statement.name().equalsIgnoreCase("up"))) {
      throw Experiment.mistake(
          experiment.name(),
          experiment.allSteps().findFirst().orElseThrow().number(),
          "no line starts a cluster, and an experiment never uses yours",
          "write up raft above this line");
    }
  }

  private void checkCommands(MarkedLine line, List<Statement> all) {
    if (checked.add(line.text())) {
      lab.findError(line.text(), CommandSource.Access.EXPERIMENT)
          .ifPresent(error -> {
            throw new UsageException(error.message(), error.hint());
          });
    }
    for (Statement statement : line.statements()) {
      if (REFUSED.contains(Ascii.toLowerCase(statement.name()))) {
        throw new UsageException("an experiment cannot run " + statement.name());
      }
      Experiment.programsOf(statement).forEach(this::requireProgram);
    }
    nodeCount(all)
        .ifPresent(nodes ->
            NODE.matcher(line.text().replaceAll("\\S*/\\S*", ""))
                .results()
                .filter(node -> Integer.parseInt(node.group(1)) > nodes)
                .findFirst()
                .ifPresent(node -> {
                  throw new UsageException(
                      "the cluster has no " + node.group(),
                      "up starts " + English.count(nodes, "node"));
                }));
  }

  /** The user agrees to programs before the first trial, so each name must mean one known file. */
  private static void requireFixedPrograms(String line, String inAnotherTrial) {
    List<String> names = programsIn(line);
    if (!names.equals(programsIn(inAnotherTrial))
        || new MarkedLine(line)
            .statements().stream()
                .flatMap(statement -> statement.arguments().stream())
                .anyMatch(
                    word -> names.contains(word.text()) && PathPattern.of(word).hasWildcard())) {
      throw new UsageException(
          "the name of a program cannot have a wildcard, $trial or $seed",
          "to compare several programs: vary rule a.py b.py");
    }
  }

  private static List<String> programsIn(String line) {
    return new MarkedLine(line).statements().stream().flatMap(Experiment::programsOf).toList();
  }

  private void requireProgram(String name) {
    Path folder =
        experiment
            .programs()
            .orElseThrow(() ->
                new UsageException(
                    name + " is a program, so it is refused in a lesson and over the network",
                    "part list names the examples"));
    if (!Files.isRegularFile(folder.resolve(name))) {
      throw new UsageException("there is no file " + name + " beside the script");
    }
  }

  /** Empty if it is not plain from the script. */
  private static Optional<Integer> nodeCount(List<Statement> all) {
    List<Statement> changes =
        all.stream()
            .filter(statement ->
                statement.words().stream().anyMatch(word -> word.text().matches("up|member")))
            .toList();
    if (changes.size() != 1 || changes.get(0).source().contains("--sites")) {
      return Optional.empty();
    }
    Matcher option = Pattern.compile("--nodes[ =]([0-9]{1,9})").matcher(changes.get(0).source());
    return Optional.of(
        option.find()
            ? Integer.parseInt(option.group(1))
            : ClusterSpec.withDefaults(TopologyKind.RAFT, 0).nodes());
  }
}
