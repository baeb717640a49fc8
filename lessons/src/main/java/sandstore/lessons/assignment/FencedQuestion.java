// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.experiment.Experiment;
import sandstore.lab.experiment.ExperimentResult;
import sandstore.lessons.script.LessonException;
import sandstore.lessons.script.LessonReader;
import sandstore.lessons.script.LintError;
import sandstore.lessons.script.ScreenPart;
import sandstore.wire.text.English;

/**
 * A question about an experiment, written as in a lesson. In its answer, {@code {MEASURE of
 * VARIANT}} stands for the median of the student's own run, so the file need not give it away.
 *
 * @param line of its opening fence, from 1
 */
record FencedQuestion(int line, String info, String body) {
  private static final String LESSON =
      """
      ---
      format: 6
      id: question
      title: Question
      topology: none
      concepts: [experiment]
      sources: [none]
      ---
      ## Question
      """;
  private static final Pattern MEDIAN = Pattern.compile("\\{ *([\\w-]+)(?: +of +([^{}]*?))? *}");
  private static final Pattern ANSWER = Pattern.compile("(?im)^ *answer *:(.*)");

  /** The question cannot be read. */
  static final class MistakeException extends RuntimeException {
    private final int line;

    MistakeException(int line, String message) {
      super(message);
      this.line = line;
    }

    int line() {
      return line;
    }
  }

  /**
   * A {@code {MEASURE of VARIANT}} in the answer.
   *
   * @param variant its number, from 0
   */
  record Median(String written, String measure, int variant) {
    /** NaN if each trial has failed. */
    double in(ExperimentResult run) {
      return run.samples(measure, variant).median();
    }
  }

  /**
   * The question, with a number in place of each median.
   *
   * @throws MistakeException if it has an error, or names what the experiment lacks
   */
  ScreenPart.Question read(Experiment experiment, Function<Median, String> numbers) {
    String filled =
        ANSWER
            .matcher(body)
            .replaceAll(answer ->
                Matcher.quoteReplacement(
                    MEDIAN
                        .matcher(answer.group())
                        .replaceAll(named -> numbers.apply(median(named, experiment)))));
    try {
      return LessonReader.read("question", LESSON + "```" + info + "\n" + filled + "```\n")
          .questions()
          .filter(question -> question.when().isEmpty())
          .findFirst()
          .orElseThrow(
              () -> new MistakeException(line, "a question here begins with ```ask id=NAME"));
    } catch (LessonException e) {
      LintError first = e.mistakes().getFirst();
      int inFence = first.line() - 1 - (int) LESSON.lines().count();
      throw new MistakeException(line + Math.max(0, inFence), first.message());
    }
  }

  /** What follows {@code answer:}. */
  String answer() {
    return ANSWER.matcher(body).results().map(line -> line.group(1).strip()).findFirst().orElse("");
  }

  /** Those that its answer needs from the student's run. */
  List<Median> medians(Experiment experiment) {
    return MEDIAN.matcher(answer()).results().map(named -> median(named, experiment)).toList();
  }

  private Median median(MatchResult named, Experiment experiment) {
    List<String> variants = experiment.variantNames();
    int variant =
        named.group(2) == null && variants.size() == 1
            ? 0
            : variants.indexOf(String.valueOf(named.group(2)));
    if (!experiment.measureNames().contains(named.group(1)) || variant < 0) {
      throw new MistakeException(
          line,
          "%s must be {MEASURE of VARIANT}, with %s of %s"
              .formatted(
                  named.group(), English.or(experiment.measureNames()), English.or(variants)));
    }
    return new Median(named.group(), named.group(1), variant);
  }
}
