// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Steps that do the same as those before them, except for numbers. A list of steps names them in
 * one line.
 *
 * @param first the number of the first such step, from 1
 * @param period how many steps repeat
 */
public record RepeatedSteps(int first, int last, int period) {
  /** One heartbeat of five nodes has nine steps. */
  private static final int MAX_PERIOD = 9;

  private static final int MIN_STEPS = 4;

  /**
   * Finds the repetitions in order. Each leaves out its last period, which shows where it leads.
   *
   * @param needed the numbers of the steps that must be shown
   */
  public static List<RepeatedSteps> in(List<String> sentences, IntPredicate needed) {
    List<String> shapes = sentences.stream().map(text -> text.replaceAll("\\b[0-9]+", "")).toList();
    List<RepeatedSteps> all = new ArrayList<>();
    for (int at = 1; at < shapes.size(); at++) {
      for (int period = 1; period <= Math.min(at, MAX_PERIOD); period++) {
        int end = at;
        while (end < shapes.size()
            && !needed.test(end + 1)
            && shapes.get(end).equals(shapes.get(end - period))) {
          end++;
        }
        if (end - period - at >= MIN_STEPS) {
          all.add(new RepeatedSteps(at + 1, end - period, period));
          at = end - 1;
          break;
        }
      }
    }
    return all;
  }

  @Override
  public String toString() {
    return "Steps %s to %s are like the %s before them."
        .formatted(first, last, period == 1 ? "step" : period + " steps");
  }
}
