// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.collect.Maps;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sandstore.lab.bench.SettingColumns;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.reply.Markup;

/** One row for each trial, with all its settings. The script alone decides the columns. Pure. */
final class ResultCsv {
  private static final List<String> TRIAL = List.of("trial", "round", "seed", "started", "status");
  private static final Set<String> OTHERS =
      Set.of("experiment", "variant", "other_load", "failure");
  private static final String SETTING = "up_";
  private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]{0,11})(\\.[0-9]{1,9})?");
  private static final Pattern TIME = Pattern.compile("[0-9]{1,6}(\\.[0-9]{1,3})?(ms|s)");

  /** No spreadsheet takes these for a date or a formula. */
  private static final Pattern QUANTITY = Pattern.compile("[0-9][-0-9.]*(ms|s|[KMG]i?B)");

  private ResultCsv() {}

  /** Whether the table has such a column already. */
  static boolean isReserved(String name) {
    return TRIAL.contains(name) || OTHERS.contains(withoutUnit(name)) || name.startsWith(SETTING);
  }

  static String withoutUnit(String name) {
    return name.replaceFirst("_(ms|bytes|percent)$", "");
  }

  static String of(ExperimentResult result) {
    Map<String, Variant> variants = Maps.uniqueIndex(result.experiment().variants(), Variant::name);
    Map<String, Function<TrialRecord, String>> columns = new LinkedHashMap<>();
    columns.put("experiment", trial -> text(result.experiment().name()));
    columns.put("variant", trial -> text(trial.variant()));
    for (Experiment.Variable variable : result.experiment().variables()) {
      Function<TrialRecord, String> value =
          trial ->
              Objects.requireNonNull(variants.get(trial.variant()))
                  .values()
                  .getOrDefault(variable.name(), "");
      columns.put(variable.name(), value.andThen(ResultCsv::text));
      if (variable.values().stream().allMatch(TIME.asMatchPredicate())) {
        columns.put(
            withoutUnit(variable.name()) + "_ms",
            value.andThen(time -> number(Quantities.duration(time).toNanos() / 1e6)));
      }
    }
    columns.put("trial", trial -> Integer.toString(trial.trial()));
    columns.put("round", trial -> Integer.toString(trial.round()));
    columns.put("seed", trial -> Long.toString(trial.seed()));
    columns.put("started", TrialRecord::started);
    columns.put("status", trial -> trial.hasFailed() ? "failed" : "ok");
    result
        .units()
        .forEach((measure, unit) ->
            columns.put(
                column(measure, unit),
                trial ->
                    Optional.ofNullable(trial.values().get(measure))
                        .map(ResultCsv::number)
                        .orElse("")));
    SettingColumns.NAMES.forEach(name ->
        columns.put(SETTING + name, trial -> text(trial.settings().getOrDefault(name, ""))));
    columns.put("other_load_percent", trial -> Objects.toString(trial.otherLoad(), ""));
    columns.put("failure", trial -> text(trial.failure()));
    StringJoiner table =
        // Without the byte-order mark, Excel would not read the file as UTF-8.
        new StringJoiner("\r\n", "\uFEFF", "\r\n").add(String.join(",", columns.keySet()));
    result
        .trials()
        .forEach(trial ->
            table.add(
                columns.values().stream()
                    .map(cell -> cell.apply(trial))
                    .collect(Collectors.joining(","))));
    return table.toString();
  }

  private static String column(String measure, ChartUnit unit) {
    return switch (unit) {
      case MILLIS -> withoutUnit(measure) + "_ms";
      case BYTES -> withoutUnit(measure) + "_bytes";
      case PERCENT -> withoutUnit(measure) + "_percent";
      case COUNT, NUMBER -> measure;
    };
  }

  private static String number(double value) {
    return BigDecimal.valueOf(value)
        .round(MathContext.DECIMAL64)
        .stripTrailingZeros()
        .toPlainString();
  }

  private static String text(String value) {
    return value.isEmpty() || NUMBER.matcher(value).matches() || QUANTITY.matcher(value).matches()
        ? value
        : Markup.spreadsheet(value);
  }
}
