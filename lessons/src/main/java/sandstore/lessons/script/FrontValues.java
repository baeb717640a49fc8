// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the quotes, comments and commas in a value of the front matter, as YAML does. Pure. */
final class FrontValues {
  private static final String QUOTED =
      "\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^']|'')*+'|[\u201c\u201e][^\u201c\u201d]*+[\u201c\u201d]|\u2018[^\u2019]*+\u2019";
  private static final Pattern CLOSED =
      Pattern.compile("(" + QUOTED + "|\\[.*]|) *(?:(?<!\\S)#.*)?");
  private static final Pattern ITEM = Pattern.compile(" *+(?:(" + QUOTED + ") *+|([^,]*+))(?:,|$)");

  private FrontValues() {}

  /** The value without its comment, if quotes or brackets show where it ends. */
  static Optional<String> delimited(String value) {
    Matcher closed = CLOSED.matcher(value);
    // The title "#1 of three" has no comment.
    return closed.matches() && !value.matches("#\\S.*")
        ? Optional.of(closed.group(1))
        : Optional.empty();
  }

  /** The text between the quotes, or the whole value if it is not in quotes. */
  static String unquoted(String value) {
    if (!value.matches(QUOTED)) {
      return value;
    }
    String inner = value.substring(1, value.length() - 1);
    return switch (value.charAt(0)) {
      case '"' -> inner.replaceAll("\\\\([\"\\\\])", "$1");
      case '\'' -> inner.replace("''", "'");
      default -> inner;
    };
  }

  /** Splits at the commas that are not in quotes. */
  static List<String> items(String list) {
    List<String> items = new ArrayList<>();
    ITEM.matcher(list)
        .results()
        .forEach(item -> items.add(unquoted(item.group(item.group(1) == null ? 2 : 1).strip())));
    items.removeIf(String::isEmpty);
    return List.copyOf(items);
  }
}
