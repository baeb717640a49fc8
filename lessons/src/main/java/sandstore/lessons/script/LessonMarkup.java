package sandstore.lessons.script;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import sandstore.lab.text.TypographicCharacters;

/**
 * Repairs the markup that an editor has changed: blanks at the end of a line, long dashes, no-break
 * spaces, tabs. The text of commands and exhibits is not changed. Pure.
 */
final class LessonMarkup {
  private static final String RULE = "---";
  private static final int TAB = 4;

  /** Some editors replace {@code ---} by a long dash. */
  private static final Pattern COPIED_RULE =
      Pattern.compile("[-\\u2013\\u2014]{0,2}[\\u2013\\u2014][-\\u2013\\u2014]{0,2}");

  /** Blocks whose text is not changed. */
  private static final Set<String> VERBATIM = Set.of("lab", "solution", "wrong", "exhibit");

  private static final CharMatcher INVISIBLE = CharMatcher.anyOf("\u200B\u2060\uFEFF\u00AD");

  private LessonMarkup() {}

  static List<String> lines(String text) {
    List<String> lines = new ArrayList<>();
    boolean inFront = false;
    boolean verbatim = false;
    boolean inFence = false;
    for (String typed : text.lines().toList()) {
      String line = withoutInvisible(typed);
      boolean fence = line.stripLeading().startsWith("```");
      if (lines.isEmpty() || inFront) {
        line = withUsualBlanks(line).stripTrailing();
        boolean rule = isRule(line);
        line = rule ? RULE : line;
        inFront = rule == lines.isEmpty();
      } else if (fence || !verbatim) {
        line = withUsualBlanks(line);
      } else {
        line = line.replaceAll("(?<!\\t)\\t++$", "");
      }
      if (fence) {
        inFence = !inFence;
        verbatim = inFence && VERBATIM.contains(line.strip().replaceAll("^`+ *| .*", ""));
      }
      lines.add(line);
    }
    return List.copyOf(lines);
  }

  /** Whether the line begins or ends the front matter. */
  static boolean isRule(String line) {
    return line.equals(RULE) || COPIED_RULE.matcher(line).matches();
  }

  private static String withUsualBlanks(String line) {
    StringBuilder usual = new StringBuilder();
    for (char c : line.toCharArray()) {
      if (c == '\t') {
        usual.repeat(' ', TAB - usual.length() % TAB);
      } else {
        usual.append(TypographicCharacters.isUnusualBlank(c) ? ' ' : c);
      }
    }
    return usual.toString();
  }

  /** Removes invisible characters that web pages and editors insert. */
  private static String withoutInvisible(String line) {
    return INVISIBLE.removeFrom(line);
  }

  /** A learner's text with single blanks, and without characters that a terminal would execute. */
  static String oneLine(String typed) {
    CharMatcher blank = CharMatcher.whitespace();
    CharMatcher refused = CharMatcher.forPredicate(LessonMarkup::isRefused).and(blank.negate());
    return blank.trimAndCollapseFrom(refused.removeFrom(typed), ' ');
  }

  /** Whether a terminal would execute the character, or reorder the text. */
  static boolean isRefused(char c) {
    boolean joins = c == '\u200C' || c == '\u200D'; // letters, and the parts of an emoji
    return Character.isISOControl(c) || (Character.getType(c) == Character.FORMAT && !joins);
  }

  static String named(char c) {
    String control = "a control character (U+%04X) that a terminal would execute; delete it";
    return c == '\t' ? "a tab; type blanks" : String.format(Locale.ROOT, control, (int) c);
  }
}
