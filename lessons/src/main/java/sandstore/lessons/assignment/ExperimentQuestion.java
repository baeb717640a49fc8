// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.experiment.Experiment;
import sandstore.lab.experiment.ExperimentResult;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.assignment.FencedQuestion.Median;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ItemResult.Share;
import sandstore.lessons.script.ExpectedNumber;
import sandstore.lessons.script.NumberUnit;
import sandstore.lessons.script.ScreenPart.Question;

/**
 * Grades a question about an experiment. A median is converted to the unit of the question. Pure.
 */
final class ExperimentQuestion {
  private static final MathContext SIX_DIGITS = new MathContext(6);

  private final FencedQuestion fence;
  private final Experiment experiment;
  private final Map<String, ChartUnit> units;
  private final List<Median> medians;
  private final Question written;
  private final String unit;

  /** Throws {@link FencedQuestion.MistakeException} if the question cannot be read. */
  ExperimentQuestion(FencedQuestion fence, Experiment experiment, Map<String, ChartUnit> units) {
    this.fence = fence;
    this.experiment = experiment;
    this.units = units;
    medians = fence.medians(experiment);
    written = fence.read(experiment, _ -> "1");
    unit = writtenUnit().isEmpty() && needsRun() ? measuredUnit(medians.getFirst()) : writtenUnit();
  }

  /** The question as a student reads it. A number that needs the run is not its answer. */
  Question asked() {
    return written.withUnit(unit);
  }

  int line() {
    return fence.line();
  }

  private boolean needsRun() {
    return !medians.isEmpty();
  }

  private String writtenUnit() {
    return written.number().map(ExpectedNumber::unit).orElse("");
  }

  /** Empty for a plain number, which the teacher may call as she likes. */
  private String measuredUnit(Median median) {
    return switch (units.getOrDefault(median.measure(), ChartUnit.NUMBER)) {
          case COUNT, NUMBER -> "";
          case MILLIS -> "ms";
          case BYTES -> "B";
          case PERCENT -> "%";
        }
        + rate(median);
  }

  private String rate(Median median) {
    return experiment.measuresRate(median.measure()) ? "/s" : "";
  }

  private Optional<BigDecimal> convert(BigDecimal value, Median median) {
    String measured = measuredUnit(median);
    return measured.isEmpty() ? Optional.of(value) : NumberUnit.convert(value, measured, unit);
  }

  /** Why the lab cannot know what the teacher means; empty if it can. */
  Optional<String> doubt() {
    if (written.kind() == Question.Kind.CHOICE && written.fixedChoice().isEmpty()) {
      return Optional.of("no choice is the right one; write a line such as answer: b");
    }
    for (Median median : medians) {
      String measured = measuredUnit(median);
      boolean plain =
          measured.isEmpty()
              || measured.equals("/s")
              || (measured.equals("%") && !fence.answer().contains("%"));
      if ((writtenUnit().isEmpty() && !plain) || convert(BigDecimal.ONE, median).isEmpty()) {
        return Optional.of(
            "the unit of %s is not clear; write %s after it"
                .formatted(
                    median.written(),
                    switch (measured) {
                      case "ms" -> "ms or s";
                      case "B" -> "B, KiB or MiB";
                      case "B/s" -> "B/s, KiB/s or MiB/s";
                      case "/s" -> "ops/s";
                      default -> measured;
                    }));
      }
    }
    return Optional.empty();
  }

  /** The right answer, or the rule that finds it in a student's run. */
  String rule() {
    return needsRun()
        ? fence.answer() + (unit.isEmpty() ? "" : ", in " + unit) + "; by the student's own median"
        : written.rightAnswer(Optional.empty());
  }

  /**
   * Grades an answer.
   *
   * @param said in its stored form; empty if there is none
   * @param ofRun the share of the run, which says why there is none
   */
  Share grade(String said, Optional<ExperimentResult> run, Share ofRun) {
    Optional<Question> graded = needsRun() ? run.flatMap(this::forRun) : Optional.of(asked());
    String expected =
        graded.map(known -> known.rightAnswer(Optional.empty(), origin(known))).orElse("");
    Share share =
        new Share("question " + written.id(), Outcome.EARNED, "")
            .answering(written.withChoices(), said, expected);
    String answer = (said + " " + unit).strip();
    if (said.isEmpty()) {
      return share.as(Outcome.OWED, "not answered");
    }
    if (written.kind() == Question.Kind.SENTENCE) {
      return share.as(Outcome.UNKNOWN, Share.toRead(share.name(), said).reason());
    }
    if (graded.isEmpty()) {
      return ofRun.outcome() == Outcome.OWED
          ? share.as(Outcome.OWED, "it is about a run that is not finished")
          : share.as(
              Outcome.UNKNOWN,
              "answered %s, but %s"
                  .formatted(
                      answer,
                      run.isEmpty() ? "the script has changed" : "all its trials have failed"));
    }
    if (graded.get().isRight(said).orElse(false) || run.filter(r -> shows(r, said)).isPresent()) {
      return share;
    }
    String range =
        graded
            .get()
            .number()
            .map(number -> "; expected " + number.range() + origin(graded.get()))
            .orElse("");
    return doubt()
        .map(doubt -> share.as(Outcome.UNKNOWN, "answered " + answer + range + ", but " + doubt))
        .orElse(share.as(Outcome.MISSED, "the answer " + answer + " is wrong" + range));
  }

  private String origin(Question graded) {
    return needsRun() && fence.answer().startsWith("{")
        ? " (the median of the student's own run is %s)"
            .formatted((graded.number().orElseThrow().plain() + " " + unit).strip())
        : "";
  }

  /** Empty if a variant has no successful trial. */
  private Optional<Question> forRun(ExperimentResult run) {
    return medians.stream().allMatch(median -> Double.isFinite(median.in(run)))
        ? Optional.of(fence.read(experiment, median -> inUnit(median, run)).withUnit(unit))
        : Optional.empty();
  }

  private String inUnit(Median median, ExperimentResult run) {
    BigDecimal measured = BigDecimal.valueOf(median.in(run));
    BigDecimal value = convert(measured, median).orElse(measured);
    // Three decimals could be read as a thousand.
    int decimals = Math.clamp(value.round(SIX_DIGITS).scale(), 4, 12);
    return value.setScale(decimals, RoundingMode.HALF_UP).toPlainString();
  }

  /** The chart rounds a median, and a student who copies it from there is right. */
  private boolean shows(ExperimentResult run, String said) {
    if (!needsRun() || !fence.answer().startsWith("{")) {
      return false;
    }
    Median median = medians.getFirst();
    String shown = units.getOrDefault(median.measure(), ChartUnit.NUMBER).precise(median.in(run));
    try {
      return asked().readAnswer(shown + rate(median)).equals(said);
    } catch (UsageException _) {
      return false; // she cannot type it either
    }
  }
}
