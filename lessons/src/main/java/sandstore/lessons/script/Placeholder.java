package sandstore.lessons.script;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value of the run in a text: {@code {leader}}, or {@code {EXPRESSION; PHRASE}}. The phrase is
 * shown when there is no value.
 *
 * @param expression in the language of conditions, on one line
 * @param phrase empty for the usual one
 * @param position of the expression in the text
 * @param end position of the closing brace
 * @param closed whether there is a closing brace
 */
public record Placeholder(String expression, String phrase, int position, int end, boolean closed) {
  private static final Map<String, String> USUAL =
      Map.of("id", "a node", "size", "some", "quorum", "a majority");

  /** The name, field or call at the end of an expression. */
  private static final Pattern LAST_NAME =
      Pattern.compile("(?:^|[\\w)\\]]\\.)([a-zA-Z]+)(?:\\(\\))?$");

  /** The text without a value: {@code the leader}; empty if the author must write one. */
  public String neutral() {
    Matcher last = LAST_NAME.matcher(expression);
    if (!phrase.isEmpty() || !last.find() || expression.contains("?")) {
      return phrase;
    }
    String name = last.group(1);
    String words = name.replaceAll("(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    return USUAL.getOrDefault(name, "the " + words);
  }
}
