// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import sandstore.lab.CommandContext;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.experiment.Experiment;
import sandstore.lab.experiment.ExperimentParser;
import sandstore.lab.experiment.ExperimentResult;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.ResourceText;
import sandstore.wire.text.English;

/**
 * Runs the experiment that compares a part with the built-in rule, and judges it by the goal of its
 * exercise.
 */
public final class PartScore {
  /**
   * Whether the medians of a part reach the goal of its exercise.
   *
   * @param missed the limits that it exceeds, in words
   */
  @ResultKind("part-goal")
  public record Judged(
      String part, String program, boolean reached, String goal, List<String> missed) {}

  /** So many trials of {@code part score} have failed, although the part has worked. */
  @ResultKind("part-disturbed")
  public record Disturbed(int trials) {}

  private PartScore() {}

  static void reportDisturbed(CommandContext context, int trials) {
    if (trials > 0) {
      context.result(
          new Disturbed(trials),
          English.count(trials, "trial")
              + " failed although the part has worked; the machine may be too busy for a score");
    }
  }

  /**
   * The first variant is the part, and the second one the built-in rule.
   *
   * @param alone leaves out the second one if the goal does not need it
   */
  static Experiment experiment(PartSource source, boolean alone) {
    String name =
        source
            .file()
            .map(file -> String.valueOf(file.getFileName()))
            .map(file -> file.contains(".") ? file : "./" + file)
            .orElse(source.name());
    if (CharMatcher.anyOf("'$").matchesAnyOf(name)) {
      throw new UsageException(
          "a part with ' or $ in its name cannot be scored", "give the file another name");
    }
    String script = ResourceText.of(PartScore.class, source.kind().word() + ".experiment");
    if (alone
        && PartExercise.of(source.kind()).limits().stream()
            .noneMatch(PartExercise.Limit::relative)) {
      script = script.replace("vary rule YOURS built-in", "").replace("$rule", name);
    }
    Experiment experiment =
        ExperimentParser.parse(
            "score of " + source.kind().word(),
            script.replace("YOURS", CommandLineParser.quoted(name)));
    return source.file().isPresent() ? experiment.withPrograms(source.folder()) : experiment;
  }

  static void judge(CommandContext context, PartSource source, ExperimentResult result) {
    PartExercise exercise = PartExercise.of(source.kind());
    List<String> missed = new ArrayList<>();
    for (PartExercise.Limit limit : exercise.limits()) {
      double own = result.samples(limit.measure(), 0).median();
      double most =
          limit.most() * (limit.relative() ? result.samples(limit.measure(), 1).median() : 1);
      ChartUnit unit = Objects.requireNonNull(result.units().get(limit.measure()));
      if (Double.isNaN(own) || Double.isNaN(most)) {
        missed.add(limit.measure() + " was not measured");
      } else if (own > most) {
        missed.add(
            limit.measure() + " is " + unit.precise(own) + ", and may be " + unit.precise(most));
      }
    }
    String variant = result.experiment().variantNames().getFirst();
    if (result.trials().stream()
        .anyMatch(trial -> trial.hasFailed() && trial.variant().equals(variant))) {
      missed.add("some of its trials have failed");
    }
    context.result(
        new Judged(source.kind().word(), source.name(), missed.isEmpty(), exercise.goal(), missed),
        "",
        "The goal: " + exercise.goal(),
        missed.isEmpty()
            ? Style.GOOD.of(source.name() + " reaches it")
            : Style.WARN.of("not yet: " + String.join("; ", missed))
                + Style.DIM.of("; exercise hint " + source.kind().word() + " helps"));
  }
}
