package sandstore.lab.condition;

import java.util.ArrayList;
import java.util.List;

/**
 * Replaces each {@code seen(KIND, CONDITION)} in a condition by a numbered call. All other
 * characters keep their positions, so errors point to the right place.
 *
 * @param text with {@code seen(0)}, {@code seen(1)} .. in their places
 */
record SeenExpressions(String text, List<SeenExpression> all) {
  static final String FUNCTION = "seen";

  /** Takes the same arguments, and returns the position of the latest such event. */
  static final String LAST = "last";

  private static final int MAX_CALLS = 8;

  static SeenExpressions in(String text) throws ConditionException {
    StringBuilder left = new StringBuilder(text);
    List<SeenExpression> all = new ArrayList<>();
    int at = next(text, 0);
    while (at >= 0) {
      int open = text.indexOf('(', at);
      int comma = end(text, open + 1, ',');
      int close = end(text, open + 1, ')');
      String kind = comma < 0 ? "" : unquoted(text.substring(open + 1, comma).strip());
      if (kind.isEmpty() || close < comma) {
        throw new ConditionException(
            text.substring(at, open) + " takes a kind of event and a condition on it",
            at,
            "seen('EntriesTruncated', event.node == 'node1')");
      }
      if (all.size() == MAX_CALLS) {
        throw new ConditionException("a condition has at most " + MAX_CALLS + " seen", at, "");
      }
      all.add(SeenExpression.compile(kind, text.substring(comma + 1, close), comma + 1));
      blank(left, open + 1, close, String.valueOf(all.size() - 1));
      at = next(text, close);
    }
    return new SeenExpressions(left.toString(), List.copyOf(all));
  }

  private static int next(String text, int from) {
    char quote = 0;
    for (int i = from; i < text.length(); i++) {
      char c = text.charAt(i);
      quote = quote == 0 ? (c == '\'' || c == '"' ? c : 0) : (c == quote ? 0 : quote);
      boolean begins = i == 0 || !Character.isJavaIdentifierPart(text.charAt(i - 1));
      if (quote == 0
          && begins
          && (text.startsWith(FUNCTION + "(", i) || text.startsWith(LAST + "(", i))) {
        return i;
      }
    }
    return -1;
  }

  /** Finds a character outside of quotes and inner brackets; -1 if there is none. */
  private static int end(String text, int from, char wanted) {
    int depth = 0;
    char quote = 0;
    for (int i = from; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quote != 0) {
        quote = c == quote ? 0 : quote;
      } else if (depth == 0 && c == wanted) {
        return i;
      } else if (c == '\'' || c == '"') {
        quote = c;
      } else if (c == '(' || c == '[') {
        depth++;
      } else if (c == ')' || c == ']') {
        depth--;
      }
    }
    return -1;
  }

  private static String unquoted(String word) {
    boolean quoted =
        word.length() > 2
            && (word.charAt(0) == '\'' || word.charAt(0) == '"')
            && word.charAt(word.length() - 1) == word.charAt(0);
    return quoted ? word.substring(1, word.length() - 1) : "";
  }

  private static void blank(StringBuilder text, int from, int to, String number) {
    for (int i = from; i < to; i++) {
      char c = text.charAt(i);
      text.setCharAt(i, i - from < number.length() ? number.charAt(i - from) : c == '\n' ? c : ' ');
    }
  }
}
