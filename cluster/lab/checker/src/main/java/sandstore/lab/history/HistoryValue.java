package sandstore.lab.history;

import java.util.List;
import java.util.stream.Collectors;
import sandstore.lab.reply.Style;

/**
 * A value that a client wrote or saw. Two values are equal if kind and text are equal.
 *
 * @param text the digits of a number, the name of a word, or the text itself; empty for nil
 * @param label replaces the text in pictures, unless it is empty
 * @param isPrivate whether it is the content of a user's file; see {@link PrivateContents}
 */
public record HistoryValue(Kind kind, String text, String label, boolean isPrivate) {
  /** The type of a value: the number 1 differs from the text "1". */
  public enum Kind {
    NIL,
    NUMBER,
    TEXT,
    /** A keyword or symbol, such as {@code :held}. */
    WORD
  }

  /** The value of a register that was never written, or of a file that does not exist. */
  public static final HistoryValue NIL = new HistoryValue(Kind.NIL, "", "", false);

  private static final int MAX_SHOWN_LENGTH = 28;

  public static HistoryValue number(String digits) {
    return new HistoryValue(Kind.NUMBER, digits, "", false);
  }

  public static HistoryValue text(String text) {
    return new HistoryValue(Kind.TEXT, text, "", false);
  }

  public static HistoryValue word(String name) {
    return new HistoryValue(Kind.WORD, name, "", false);
  }

  /** The content of a file, identified by its SHA-256 in hexadecimal. It is private. */
  public static HistoryValue content(String sha256) {
    return text(sha256)
        .privatelyShownAs("content " + sha256.substring(0, Math.min(8, sha256.length())));
  }

  /** The same value with a label. Both may be handed on. */
  public HistoryValue shownAs(String words) {
    return new HistoryValue(kind, text, words, false);
  }

  /** The same value with a label that only screens show. */
  HistoryValue privatelyShownAs(String words) {
    return new HistoryValue(kind, text, words, true);
  }

  /**
   * Parses a typed value: {@code nil}, {@code 3}, {@code "x"} or {@code x}. A quoted value is text.
   */
  public static HistoryValue parse(String word) {
    if (word.equals("nil") || word.equals("null")) {
      return NIL;
    }
    if (word.length() >= 2 && word.startsWith("\"") && word.endsWith("\"")) {
      return text(word.substring(1, word.length() - 1));
    }
    return word.matches("[+-]?[0-9]{1,300}") ? number(plain(word)) : text(word);
  }

  /** Normalizes an integer: 03 and +3 become 3. */
  static String plain(String digits) {
    char first = digits.charAt(0);
    if (first >= '1' && first <= '9' || digits.equals("0")) {
      return digits;
    }
    return new java.math.BigInteger(digits).toString();
  }

  public boolean isNil() {
    return kind == Kind.NIL;
  }

  /** A short form on one line, for pictures. */
  public String shown() {
    if (!label.isEmpty()) {
      return label;
    }
    return switch (kind) {
      case NIL -> "nil";
      case NUMBER -> shortened(text);
      case WORD -> text;
      case TEXT -> "\"" + shortened(Style.sanitize(text)) + "\"";
    };
  }

  /** Keeps the end, because values differ there after appends. */
  private static String shortened(String text) {
    return text.length() <= MAX_SHOWN_LENGTH
        ? text
        : ".." + text.substring(text.length() - MAX_SHOWN_LENGTH + 2);
  }

  /** A short form of a list, with at most six values. */
  public static String shown(List<HistoryValue> values) {
    String first =
        values.stream().limit(6).map(HistoryValue::shown).collect(Collectors.joining(" "));
    return "[" + first + (values.size() > 6 ? " .. " + values.size() + " in all" : "") + "]";
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof HistoryValue v && kind == v.kind && text.equals(v.text);
  }

  @Override
  public int hashCode() {
    return 31 * text.hashCode() + kind.ordinal();
  }

  @Override
  public String toString() {
    return shown();
  }
}
