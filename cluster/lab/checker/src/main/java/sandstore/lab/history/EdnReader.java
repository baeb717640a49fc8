package sandstore.lab.history;

import static sandstore.lab.history.HistoryException.excerpt;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the subset of EDN (Clojure's data notation) that histories use: maps, vectors, lists, sets,
 * strings, numbers, characters, keywords and symbols. It skips comments and tags. A map becomes a
 * {@link Map} with string keys, a sequence a {@link List}, nil null, and any other value a {@link
 * HistoryValue}.
 */
final class EdnReader {
  private static final int MAX_DEPTH = 32;
  private static final Pattern INTEGER = Pattern.compile("[+-]?[0-9]{1,300}");
  private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9][0-9.eEM+/-]{0,300}");
  private static final Pattern SYMBOL =
      Pattern.compile("[\\p{L}\\p{N}._*+!?$%&=<>/'|:#@^~`-]{1,300}");

  private final String text;
  private final String file;
  private int at;
  private int line;
  private int depth;

  /**
   * @param firstLine the number of the text's first line in its file
   */
  EdnReader(String text, String file, int firstLine) {
    this.text = text;
    this.file = file;
    this.line = firstLine;
  }

  /** Passes each map and its first line to the consumer. The maps may be inside one sequence. */
  void maps(BiConsumer<Integer, Map<?, ?>> consumer) {
    char close = skip('[') ? ']' : skip('(') ? ')' : 0;
    boolean sequence = close != 0;
    while (more()) {
      if (sequence && skip(close)) {
        if (more()) {
          throw invalid("there is more after the end of the history");
        }
        return;
      }
      int begins = line;
      if (!(next() instanceof Map<?, ?> map)) {
        throw new HistoryException(
            file, begins, "a history consists of maps: {:process 0, :type ..}");
      }
      consumer.accept(begins, map);
    }
    if (sequence) {
      throw invalid("the file ends before the history does: " + close + " is missing");
    }
  }

  /** The unread text, without surrounding blanks. */
  String rest() {
    return text.substring(at).strip();
  }

  private HistoryException invalid(String problem) {
    return new HistoryException(file, line, problem);
  }

  /** Skips blanks, commas and comments. Returns whether any text is left. */
  private boolean more() {
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == '\n') {
        line++;
      }
      if (Character.isWhitespace(c) || Character.isSpaceChar(c) || c == ',' || c == '\ufeff') {
        at++;
      } else if (c == ';') {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
      } else if (c == '#' && text.startsWith("#_", at)) {
        at += 2;
        next(); // #_ discards the next value
      } else {
        return true;
      }
    }
    return false;
  }

  private char peek() {
    return text.charAt(at);
  }

  /** Skips the character if it comes next. */
  private boolean skip(char c) {
    boolean found = more() && peek() == c;
    at += found ? 1 : 0;
    return found;
  }

  /** Reads the next value. */
  @Nullable Object next() {
    if (++depth > MAX_DEPTH) {
      throw invalid("brackets are nested more than " + MAX_DEPTH + " deep");
    }
    if (!more()) {
      throw invalid("the file ends in the middle of a value");
    }
    Object value =
        switch (peek()) {
          case '{' -> map();
          case '[' -> sequence(']');
          case '(' -> sequence(')');
          case '"' -> HistoryValue.text(string());
          case '#' -> tagged();
          case '\\' -> character();
          case '}', ']', ')' -> throw invalid("a " + peek() + " that closes nothing");
          default -> atom(token());
        };
    depth--;
    return value;
  }

  private @Nullable Object tagged() {
    at++;
    if (at < text.length() && peek() == '{') {
      return sequence('}');
    }
    String tag = token();
    // ##Inf and ##NaN are values, not tags.
    return tag.startsWith("#") ? HistoryValue.word(tag.substring(1)) : next();
  }

  private HistoryValue character() {
    int start = ++at;
    at = Math.min(at + 1, text.length());
    while (at < text.length() && Character.isLetterOrDigit(peek())) {
      at++;
    }
    return HistoryValue.text(text.substring(start, at));
  }

  private Map<String, @Nullable Object> map() {
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    int begins = line;
    at++;
    while (!skip('}')) {
      if (!more()) {
        throw new HistoryException(file, begins, "a map that is never closed: } is missing");
      }
      String key = KeyTuples.name(next());
      if (skip('}')) {
        throw invalid("a map with a key and no value");
      }
      if (map.containsKey(key)) {
        throw invalid("a map with two values for " + excerpt(key));
      }
      map.put(key, next());
    }
    return map;
  }

  private List<@Nullable Object> sequence(char close) {
    List<@Nullable Object> list = new ArrayList<>(4);
    int begins = line;
    at++;
    while (!skip(close)) {
      if (!more()) {
        throw new HistoryException(
            file, begins, "a sequence that is never closed: " + close + " is missing");
      }
      list.add(next());
    }
    return list;
  }

  private String string() {
    int begins = line;
    StringBuilder out = new StringBuilder();
    for (at++; at < text.length(); at++) {
      char c = peek();
      if (c == '"') {
        at++;
        return out.toString();
      }
      if (c == '\n') {
        line++;
      }
      out.append(c == '\\' && at + 1 < text.length() ? escaped() : c);
    }
    throw new HistoryException(file, begins, "text that is never closed: \" is missing");
  }

  private char escaped() {
    char c = text.charAt(++at);
    if (c == 'u') {
      try {
        char made = (char) Integer.parseInt(text.substring(at + 1, at + 5), 16);
        at += 4;
        return made;
      } catch (IndexOutOfBoundsException | NumberFormatException e) {
        throw invalid("after \\u come four hexadecimal digits");
      }
    }
    return switch (c) {
      case 'n' -> '\n';
      case 't' -> '\t';
      case 'r' -> '\r';
      case 'b' -> '\b';
      case 'f' -> '\f';
      case '"', '\\' -> c;
      default -> throw invalid("text cannot hold \\" + excerpt(String.valueOf(c)));
    };
  }

  private String token() {
    int start = at;
    while (at < text.length() && !endsToken(peek())) {
      at++;
    }
    if (at == start) {
      String found = text.substring(at, Math.min(at + 1, text.length()));
      throw invalid("a value is missing before " + excerpt(found));
    }
    return text.substring(start, at);
  }

  private static boolean endsToken(char c) {
    return switch (c) {
      case ' ', '\t', '\r', '\n', ',', ';', '[', ']', '(', ')', '{', '}', '"' -> true;
      default -> c > 127 && (Character.isWhitespace(c) || Character.isSpaceChar(c));
    };
  }

  private @Nullable Object atom(String token) {
    if (token.equals("nil")) {
      return null;
    }
    char first = token.charAt(0);
    if (first == ':') {
      return HistoryValue.word(token.substring(1));
    }
    if (first >= '0' && first <= '9' || first == '-' || first == '+') {
      String digits = token.endsWith("N") ? token.substring(0, token.length() - 1) : token;
      if (INTEGER.matcher(digits).matches()) {
        return HistoryValue.number(HistoryValue.plain(digits));
      }
      if (NUMBER.matcher(token).matches()) {
        return HistoryValue.number(token);
      }
    }
    if (SYMBOL.matcher(token).matches()) {
      return HistoryValue.word(token);
    }
    throw invalid("this is not EDN: " + excerpt(token));
  }
}
