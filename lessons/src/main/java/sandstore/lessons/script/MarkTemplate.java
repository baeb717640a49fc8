// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.card.CardMark;

/**
 * A mark as a lesson writes it, with values of the run in braces.
 *
 * @param line in the file, from 1
 */
public record MarkTemplate(String text, int line) {
  private static final int MOST_BRACES = 2;
  private static final int MOST_ITEMS = 64;
  private static final Splitter ITEMS = Splitter.onPattern(", | and ").omitEmptyStrings();
  private static final String KNOWN_NAMES =
      "(node|message|entry \\d+ on)( (node\\d+|client|s3))+|entry \\d+|(chunk|file) .*";

  private static final Pattern ENTRY_BY_PATH = Pattern.compile("(?<=^entry )/[^ {}]*");

  /** Splits a list at the commas outside of braces. */
  static List<MarkTemplate> listed(String list, int line) {
    List<Placeholder> braces = Placeholders.in(list);
    List<MarkTemplate> marks = new ArrayList<>();
    int begin = 0;
    for (int i = 0; i <= list.length(); i++) {
      int at = i;
      if (i == list.length()
          || (list.charAt(i) == ','
              && braces.stream().noneMatch(brace -> brace.position() <= at && at < brace.end()))) {
        marks.add(new MarkTemplate(list.substring(begin, i).strip(), line));
        begin = i + 1;
      }
    }
    return marks;
  }

  /** The different expressions in its braces. */
  public List<String> expressions() {
    return Placeholders.in(text).stream().map(Placeholder::expression).distinct().toList();
  }

  /**
   * The values that {@link #expand} asks for: the expressions, and the path in {@code entry /a},
   * whose value is the index of the latest entry for that path.
   */
  public List<String> inputs() {
    return Stream.concat(
            expressions().stream(), ENTRY_BY_PATH.matcher(text).results().map(MatchResult::group))
        .toList();
  }

  /** Whether some values of the braces make it a mark. */
  boolean isWellFormed() {
    return expressions().size() <= MOST_BRACES
        && Placeholders.in(text).stream().allMatch(Placeholder::closed)
        && expand(expression -> Optional.of("node1, 1 and /a")).stream()
            .anyMatch(mark -> mark.words().matches(KNOWN_NAMES));
  }

  /** One mark for each item of a list, and none if a value is absent. */
  public List<CardMark> expand(Function<String, Optional<String>> value) {
    List<String> expressions = inputs();
    String braced = ENTRY_BY_PATH.matcher(text).replaceFirst("{$0}");
    List<List<String>> items =
        expressions.stream()
            .map(expression ->
                ITEMS.splitToStream(value.apply(expression).orElse("")).limit(MOST_ITEMS).toList())
            .toList();
    return Lists.cartesianProduct(items).stream()
        .map(chosen ->
            Placeholders.fill(
                braced, brace -> Optional.of(chosen.get(expressions.indexOf(brace.expression())))))
        .flatMap(words -> CardMark.parse(words).stream())
        .toList();
  }
}
