// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleBiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.experiment.Experiment;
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
  private static final Pattern ANSWER = Pattern.compile("(?im)^ *answer *:.*");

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
   * The question for one run of the experiment.
   *
   * @param medians by the name of a measure and the number of a variant
   * @throws MistakeException if it has an error, or names what the experiment lacks
   */
  ScreenPart.Question read(Experiment experiment, ToDoubleBiFunction<String, Integer> medians) {
    String filled =
        ANSWER
            .matcher(body)
            .replaceAll(answer ->
                Matcher.quoteReplacement(
                    MEDIAN
                        .matcher(answer.group())
                        .replaceAll(named -> median(named, experiment, medians))));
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

  /** Whether its answer depends on the student's run. */
  boolean needsRun() {
    return ANSWER.matcher(body).results().anyMatch(answer -> MEDIAN.matcher(answer.group()).find());
  }

  private String median(
      MatchResult named, Experiment experiment, ToDoubleBiFunction<String, Integer> medians) {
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
    // Three decimals could be read as a thousand.
    return String.format(Locale.ROOT, "%.4f", medians.applyAsDouble(named.group(1), variant));
  }
}
