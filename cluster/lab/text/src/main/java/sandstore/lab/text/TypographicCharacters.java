package sandstore.lab.text;

import com.google.common.base.CharMatcher;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the characters that editors, slides and web pages substitute for ASCII: no-break
 * spaces, dashes, curly quotes and arrows.
 *
 * <p>These functions are for the syntax of a line only. Callers leave names and contents as they
 * are.
 */
public final class TypographicCharacters {
  /** Hyphens, en and em dashes, and the minus sign; fullwidth ones, too. */
  private static final String DASHES = "-\u2010\u2011\u2012\u2013\u2014\u2015\u2212\uFE63\uFF0D";

  /** Zero-width space, word joiner, byte-order mark, soft hyphen; marks of writing direction. */
  private static final String INVISIBLE =
      "\u200B\u2060\uFEFF\u00AD\u200E\u200F\u202A\u202B\u202C\u202D\u202E\u2066\u2067\u2068\u2069";

  /** For each opening quote, the quotes that close it in any language. */
  private static final Map<Character, String> CLOSING =
      Map.ofEntries(
          Map.entry('\u201C', "\u201D"),
          Map.entry('\u201D', "\u201D"),
          Map.entry('\u201E', "\u201C\u201D"),
          Map.entry('\u00AB', "\u00BB"),
          Map.entry('\u00BB', "\u00AB\u00BB"),
          Map.entry('\u2018', "\u2019"),
          Map.entry('\u2019', "\u2019"),
          Map.entry('\u201A', "\u2018\u2019"),
          Map.entry('\u2039', "\u203A"),
          Map.entry('\u203A', "\u2039\u203A"),
          Map.entry('\uFF02', "\uFF02"));

  /** The quotes that can also be an apostrophe. */
  private static final String SINGLE = "\u2018\u2019\u201A\u2039\u203A";

  private static final Pattern ARROW =
      Pattern.compile(
          "([<\u2039]?)[" + DASHES + "]+[>\u203A]|[\u2192\u27F6\u279C\u2794\u2194\u27F7]");
  private static final Pattern BAR = Pattern.compile("[\u2502\u2503\u00A6\u2223\u2758\uFF5C]");

  private TypographicCharacters() {}

  /** Whether this is any Unicode space, including no-break spaces. */
  public static boolean isBlank(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c);
  }

  /** Whether this looks like an ASCII space but is not one. */
  public static boolean isUnusualBlank(char c) {
    return Character.isSpaceChar(c) && c != ' ';
  }

  /** Ends a command: the line ends of files, and those of slides and word processors. */
  public static boolean isLineEnd(char c) {
    return (c >= '\n' && c <= '\r') || c == '\u0085' || c == '\u2028' || c == '\u2029';
  }

  /** Whether this is a hyphen, or a character that editors substitute for it. */
  public static boolean isDash(char c) {
    return DASHES.indexOf(c) >= 0;
  }

  /** Whether the character has no width and no meaning. Joiners are excluded: emoji need them. */
  public static boolean isInvisible(char c) {
    return INVISIBLE.indexOf(c) >= 0;
  }

  /** The characters that can close this quote; empty if it opens none, or is an ASCII quote. */
  public static String closing(char quote) {
    return CLOSING.getOrDefault(quote, "");
  }

  /** Whether a quote can stand alone, as an apostrophe does. */
  public static boolean isApostrophe(char quote) {
    return SINGLE.indexOf(quote) >= 0;
  }

  /**
   * Normalizes the name of a command or option. It removes invisible characters, and replaces
   * ligatures and fullwidth letters.
   */
  public static String plain(String word) {
    if (word.chars().allMatch(c -> c < 0x80)) {
      return word;
    }
    return CharMatcher.anyOf(INVISIBLE)
        .removeFrom(Normalizer.normalize(word, Normalizer.Form.NFKC));
  }

  /**
   * Converts {@code –nodes} and {@code —nodes} to {@code --nodes}. An editor may merge two dashes,
   * so the name decides: one letter gets one dash, and a longer name gets two.
   *
   * @return the unchanged word if its name is ASCII, or if it is not an option
   */
  public static String option(String word) {
    int equals = word.indexOf('=');
    String typed = equals < 0 ? word : word.substring(0, equals);
    String name = plain(typed);
    String letters = withoutDashes(name);
    boolean option = letters.length() < name.length() && letters.matches("[A-Za-z][A-Za-z0-9-]*");
    if (!option || typed.chars().allMatch(c -> c < 0x80)) {
      return word;
    }
    String dashes = letters.length() == 1 ? "-" : "--";
    return dashes + letters + (equals < 0 ? "" : word.substring(equals));
  }

  private static String withoutDashes(String word) {
    int dashes = 0;
    while (dashes < word.length() && isDash(word.charAt(dashes))) {
      dashes++;
    }
    return word.substring(dashes);
  }

  /** A number or duration with an ASCII sign: {@code −5s} is {@code -5s}. */
  public static String signed(String number) {
    String rest = withoutDashes(number);
    return rest.length() + 1 == number.length() ? "-" + rest : number;
  }

  /**
   * The ends of a link and the arrow between them, each a word: {@code node1–>node2} becomes {@code
   * node1 -> node2}.
   */
  public static List<String> arrows(List<String> words) {
    return separated(words, ARROW);
  }

  /** The groups of a partition and the bars between them, each a word. */
  public static List<String> bars(List<String> words) {
    return separated(words, BAR);
  }

  private static List<String> separated(List<String> words, Pattern sign) {
    List<String> all = new ArrayList<>();
    for (String word : words) {
      Matcher matcher = sign.matcher(word);
      int from = 0;
      while (matcher.find()) {
        all.add(word.substring(from, matcher.start()));
        all.add(sign == BAR ? "|" : ascii(matcher.group()));
        from = matcher.end();
      }
      all.add(word.substring(from));
    }
    return all.stream().filter(word -> !word.isEmpty()).toList();
  }

  private static String ascii(String arrow) {
    boolean bothWays = "<\u2039\u2194\u27F7".indexOf(arrow.charAt(0)) >= 0;
    return bothWays ? "<->" : "->";
  }

  /**
   * A condition with ASCII quotes and operators: {@code leader ≠ “node1”} becomes {@code leader !=
   * "node1"}. Inside ASCII quotes nothing is changed.
   */
  public static String condition(String text) {
    if (text.chars().allMatch(c -> c < 0x80)) {
      return text;
    }
    StringBuilder plain = new StringBuilder();
    char quote = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quote != 0) {
        plain.append(c);
        quote = c == quote ? 0 : quote;
        continue;
      }
      int end = closing(c).isEmpty() ? -1 : CharMatcher.anyOf(closing(c)).indexIn(text, i + 1);
      if (end > 0) {
        plain.append(quoted(text.substring(i + 1, end)));
        i = end;
        continue;
      }
      quote = c == '\'' || c == '"' ? c : 0;
      plain.append(operator(c));
    }
    return plain.toString();
  }

  private static String operator(char c) {
    return switch (c) {
      case '\u2260' -> "!=";
      case '\u2264' -> "<=";
      case '\u2265' -> ">=";
      default -> isDash(c) ? "-" : isBlank(c) ? " " : isInvisible(c) ? "" : "" + c;
    };
  }

  /** Puts the text in ASCII quotes, so that the parser reads it back unchanged. */
  public static String quoted(String text) {
    return text.indexOf('\'') < 0
        ? "'" + text + "'"
        : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
