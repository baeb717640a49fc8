package sandstore.lessons.script;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.wire.text.English;

/**
 * The lines between {@code ---} at the beginning of a lesson: {@code key: value}, or a list in
 * brackets or with dashes. It reads YAML's quotes and comments, but no anchors and no nesting. It
 * keeps the line and column of each value, so that each error has a place.
 *
 * <p>commonmark's extension for front matter cannot replace it. The extension keeps no position of
 * a value, ignores a line that it cannot read, and does not split {@code [a, b]}.
 */
public final class FrontMatter {
  /** The newest format that this lab can read. */
  static final int FORMAT = 6;

  private static final int MOST_LINES = 100;
  private static final Set<String> KEYS =
      Set.of(
          "format",
          "id",
          "kind",
          "shuffle",
          "title",
          "topology",
          "nodes",
          "zones",
          "sites",
          "witness",
          "rtt",
          "replicas",
          "placement",
          "conflicts",
          "virtual-nodes",
          "pace",
          "minutes",
          "prerequisites",
          "replaces",
          "concepts",
          "sources");

  /** The values of these keys are free text, in which # need not begin a comment. */
  private static final Set<String> FREE_TEXT = Set.of("title", "concepts", "sources");

  private static final Pattern LINE = Pattern.compile(" *([A-Za-z][A-Za-z_ -]*?) *: *(.*)");
  private static final Pattern ITEM = Pattern.compile(" *[-*\u2013] +(.*)");

  /**
   * @param items the lines with dashes below the key
   * @param last the last line of the value
   */
  private record Value(String text, List<String> items, int line, int column, int last) {}

  private final String file;
  private final List<LintError> mistakes;
  private final Map<String, Value> values = new LinkedHashMap<>();

  /** The lines in which # could begin a comment, or belong to the text. */
  final List<Integer> unclearComments = new ArrayList<>();

  /** The key whose value the next line may continue; empty for none. */
  private String open = "";

  /** Number of lines in the file, up to the second {@code ---}; 0 if there is no front matter. */
  final int length;

  /** A heading {@code # Title} above the front matter; may be empty. */
  final String heading;

  FrontMatter(String file, List<String> all, List<LintError> mistakes) {
    this.file = file;
    this.mistakes = mistakes;
    List<String> lines = all.stream().limit(MOST_LINES).map(String::stripTrailing).toList();
    int[] rules =
        IntStream.range(0, lines.size())
            .filter(i -> LessonMarkup.isRule(lines.get(i)))
            .limit(2)
            .toArray();
    List<String> above =
        lines.subList(0, rules.length == 0 ? 0 : rules[0]).stream()
            .filter(line -> !line.isEmpty() && !line.matches("<!--.*-->"))
            .toList();
    boolean found =
        rules.length == 2
            && above.size() <= 1
            && above.stream().allMatch(line -> line.startsWith("# "));
    this.length = found ? rules[1] + 1 : 0;
    this.heading = found && !above.isEmpty() ? above.getFirst() : "";
    if (!found) {
      wrong(1, "a lesson begins with its front matter: key: value between lines of ---");
      return;
    }
    for (int i = rules[0] + 1; i < rules[1]; i++) {
      add(lines.get(i), i + 1);
    }
  }

  /** A lesson's text with empty lines in place of one key and its value. */
  public static String without(String key, String text) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    Value value = new FrontMatter("", LessonMarkup.lines(text), new ArrayList<>()).values.get(key);
    if (value != null) {
      lines.subList(value.line() - 1, value.last()).replaceAll(line -> "");
    }
    return String.join("\n", lines) + "\n";
  }

  private void add(String text, int line) {
    if (text.matches(" *(#.*)?")) {
      return;
    }
    Matcher matcher = LINE.matcher(text);
    String key = matcher.matches() ? matcher.group(1).toLowerCase(Locale.ROOT) : "";
    if (!KEYS.contains(key) && continueValue(text, line)) {
      return;
    }
    open = "";
    if (key.isEmpty()) {
      wrong(line, "this is not key: value");
    } else if (!KEYS.contains(key)) {
      wrong(
          line,
          "there is no key "
              + key
              + "; "
              + SpellingSuggestion.hint(key, "keys", new TreeSet<>(KEYS)));
    } else {
      open = key;
      String first = withoutComment(matcher.group(2), line).replaceFirst("^[>|][-+]?$", "");
      if (values.put(key, new Value(first, List.of(), line, matcher.start(2) + 1, line)) != null) {
        wrong(line, key + " is there twice");
      }
    }
  }

  /** Adds an item or an indented line to the last value. Returns false for any other line. */
  private boolean continueValue(String text, int line) {
    Value value = values.get(open);
    if (value == null) {
      return false;
    }
    Matcher item = ITEM.matcher(text);
    List<String> items = new ArrayList<>(value.items());
    String joined = value.text();
    if (item.matches() && joined.isEmpty()) {
      items.add(FrontValues.unquoted(withoutComment(item.group(1), line)));
    } else if (!item.matches()
        && items.isEmpty()
        && (text.startsWith(" ") || text.startsWith("]"))) {
      joined = withoutComment((joined + " " + text.strip()).strip(), line);
    } else {
      return false;
    }
    values.put(open, new Value(joined, items, value.line(), value.column(), line));
    return true;
  }

  private String withoutComment(String value, int line) {
    Optional<String> delimited = FrontValues.delimited(value);
    if (delimited.isEmpty() && FREE_TEXT.contains(open)) {
      if (value.matches(".* #(?![0-9]).*")) {
        unclearComments.add(line);
      }
      return value;
    }
    return delimited.orElse(value.replaceFirst(" +#.*", ""));
  }

  boolean has(String key) {
    return values.containsKey(key);
  }

  String text(String key, String otherwise) {
    Value value = values.get(key);
    if (value != null && !value.items().isEmpty()) {
      wrong(key, key + " takes one value, not a list");
    }
    return value == null ? otherwise : FrontValues.unquoted(value.text());
  }

  /** One of a few words. Another value is reported. */
  String word(String key, String otherwise, String... allowed) {
    String text = text(key, otherwise).toLowerCase(Locale.ROOT);
    if (!List.of(allowed).contains(text)) {
      wrong(key, key + " is " + English.or(List.of(allowed)));
    }
    return text;
  }

  /** A number in a range. Another value is reported, and the smallest number is returned. */
  int number(String key, int otherwise, int least, int most) {
    if (!has(key)) {
      return otherwise;
    }
    String text = text(key, "");
    if (!text.matches("[0-9]{1,6}")
        || Integer.parseInt(text) < least
        || Integer.parseInt(text) > most) {
      wrong(key, key + " is a number from " + least + " to " + most);
      return least;
    }
    return Integer.parseInt(text);
  }

  /** {@code [a, b]}, lines with dashes, or a single value. */
  List<String> list(String key) {
    Value value = values.get(key);
    if (value == null || !value.items().isEmpty()) {
      return value == null ? List.of() : List.copyOf(value.items());
    }
    String text = value.text();
    if (text.startsWith("[") != text.endsWith("]")) {
      wrong(key, "write a list in brackets: [a, b]");
      return List.of();
    }
    return FrontValues.items(text.startsWith("[") ? text.substring(1, text.length() - 1) : text);
  }

  /** Reports an error at the key's value, or at the beginning of the file if the key is missing. */
  void wrong(String key, String message) {
    Value value = values.getOrDefault(key, new Value("", List.of(), 1, 1, 1));
    mistakes.add(new LintError(file, value.line(), value.column(), message));
  }

  private void wrong(int line, String message) {
    mistakes.add(new LintError(file, line, 1, message));
  }
}
