// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.reply.Reply;

/**
 * A number in the result of a command. An experiment names it after the command: {@code bench.p99}.
 *
 * @param reader gives nothing for another kind of result, or if the result lacks the number
 */
public record ResultFigure(
    String name, ChartUnit unit, Function<Reply.Result, Optional<Double>> reader) {

  /** A figure of one kind of result. The function returns NaN if it has no value. */
  public static <T extends Record> ResultFigure of(
      String name, ChartUnit unit, Class<T> kind, ToDoubleFunction<T> value) {
    return new ResultFigure(
        name, unit, result -> result.as(kind).map(value::applyAsDouble).filter(Double::isFinite));
  }
}
