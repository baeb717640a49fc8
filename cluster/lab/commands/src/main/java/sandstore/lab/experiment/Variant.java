// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.base.Strings;
import com.google.common.collect.Lists;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One value for each variable of an experiment.
 *
 * @param values by the name of the variable, in the order of the script
 */
record Variant(Map<String, String> values) {
  /** {@code $name}, {@code ${name}}, or {@code $$} for the sign itself. */
  private static final Pattern USE =
      Pattern.compile("\\$(?:\\$|([A-Za-z]\\w*)|\\{([A-Za-z]\\w*)})");

  /** Each combination of values; a single variant without values if nothing varies. */
  static List<Variant> all(List<Experiment.Variable> variables) {
    return Lists.cartesianProduct(variables.stream().map(Experiment.Variable::values).toList())
        .stream()
        .map(values -> {
          Map<String, String> byName = new LinkedHashMap<>();
          values.forEach(value -> byName.put(variables.get(byName.size()).name(), value));
          return new Variant(byName);
        })
        .toList();
  }

  /**
   * Such as {@code 150-300ms}, or {@code copies=2 delay=10ms} where the value alone would say too
   * little.
   */
  String name() {
    if (values.isEmpty()) {
      return "all trials";
    }
    return values.entrySet().stream()
        .map(value ->
            values.size() > 1 || value.getValue().matches("[-0-9.]*")
                ? value.getKey() + "=" + value.getValue()
                : value.getValue())
        .collect(Collectors.joining(" "));
  }

  /** The names of the variables that a text uses, without the {@code $i} of {@code repeat}. */
  static List<String> namesIn(String text) {
    return USE.matcher(text)
        .results()
        .map(Variant::nameOf)
        .filter(name -> !name.isEmpty() && !name.equals("i"))
        .toList();
  }

  private static String nameOf(MatchResult use) {
    return Strings.nullToEmpty(use.group(1)) + Strings.nullToEmpty(use.group(2));
  }

  /** The text with the value of each variable. */
  String fill(String text, int trial, long seed) {
    return USE.matcher(text)
        .replaceAll(use ->
            Matcher.quoteReplacement(
                switch (nameOf(use)) {
                  case "" -> "$";
                  case "trial" -> Integer.toString(trial);
                  case "seed" -> Long.toString(seed);
                  default -> values.getOrDefault(nameOf(use), use.group());
                }));
  }
}
