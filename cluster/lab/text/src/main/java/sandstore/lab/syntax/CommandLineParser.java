package sandstore.lab.syntax;

import static sandstore.lab.text.TypographicCharacters.isBlank;
import static sandstore.lab.text.TypographicCharacters.isInvisible;
import static sandstore.lab.text.TypographicCharacters.isLineEnd;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import sandstore.lab.reply.Style;
import sandstore.lab.text.TypographicCharacters;

/**
 * Splits typed text into statements and words.
 *
 * <ul>
 *   <li>{@code ;} and a new line separate commands; {@code &} after the last word sends one to the
 *       background.
 *   <li>Words are separated by blanks. {@code '...'} takes everything as it is, {@code "..."}
 *       everything but {@code \"} and {@code \\}; outside of quotes a backslash takes the next
 *       character as it is.
 *   <li>{@code #} at the beginning of a word starts a comment, up to the end of the line.
 *   <li>{@code |} is a separate word. {@code ||} and {@code &&} are not, because conditions use
 *       them.
 *   <li>Users copy lines from slides and web pages. So any Unicode space is a blank, and invisible
 *       characters around a word are ignored. A word or an option's value may have typographic
 *       quotes: {@code “...”}, {@code „...“}, {@code «...»}, {@code ‘...’}. Text inside quotes or
 *       inside a word never changes.
 * </ul>
 *
 * <p>There are no variables and no redirection, so a line can only run the lab's commands. A {@link
 * Word} keeps both its value and its typed form. A command that takes local files reads the typed
 * form as a {@link PathPattern}.
 */
public final class CommandLineParser {
  private static final int MAX_OPTION_LENGTH = 40;

  private final String text;
  private int at;

  /** The line number at the offset {@link #counted}. */
  private int line = 1;

  private int counted;

  /** The offset of the current statement. */
  private int begin;

  /** Where the first quote opens that is closed on a later line; -1 if there is none. */
  private int longQuote = -1;

  /** The offset after the last line end outside of quotes. */
  private int lineStart;

  /** For each typographic quote: no word ends with its closing quote before this offset. */
  private final Map<Character, Integer> searched = new HashMap<>();

  /** The end of the last run of invisible characters inside a word. */
  private int invisibleEnd;

  private String ambiguity = "";
  private final List<Statement> statements = new ArrayList<>();
  private final List<Word> words = new ArrayList<>();

  private CommandLineParser(String text) {
    this.text = text;
  }

  /**
   * The commands on a line, in order; none for blanks and comments.
   *
   * @throws UsageException if a quote is left open, or a line is longer than {@link
   *     LineLimits#MAX_LENGTH}
   */
  public static List<Statement> parse(String text) {
    return new CommandLineParser(text).parse();
  }

  /**
   * Quotes the word if necessary, so that {@link #parse} reads it back unchanged, and as no
   * pattern.
   */
  public static String quoted(String word) {
    return isPlain(word) ? word : TypographicCharacters.quoted(word);
  }

  private static boolean isPlain(String word) {
    return !word.isEmpty()
        && word.chars().noneMatch(c -> ";&|#'\"\\*?[{".indexOf(c) >= 0)
        && word.chars().noneMatch(c -> isBlank((char) c) || isInvisible((char) c))
        && TypographicCharacters.closing(word.charAt(0)).isEmpty()
        && !TypographicCharacters.isDash(word.charAt(0));
  }

  private List<Statement> parse() {
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == ';' || isLineEnd(c)) {
        end(false);
        at++;
        lineStart = isLineEnd(c) ? at : lineStart;
      } else if (isBlank(c) || isInvisible(c)) {
        noteUnusualBlank(c);
        at++;
      } else if (c == '#') {
        while (at < text.length() && !isLineEnd(text.charAt(at))) {
          at++;
        }
      } else if (isSingle('&', at) && endsStatement(at + 1)) {
        end(true);
        at++;
      } else {
        begin = words.isEmpty() ? at : begin;
        if (isSingle('|', at)) {
          words.add(new Word("|", "|"));
          at++;
        } else {
          words.add(word());
        }
      }
      if (at - lineStart > LineLimits.MAX_LENGTH) {
        throw errorAt(
            lineStart,
            LineLimits.TOO_LONG,
            "put a long text into a file, and each command on a line of its own");
      }
    }
    end(false);
    return List.copyOf(statements);
  }

  private void end(boolean background) {
    if (!words.isEmpty()) {
      statements.add(new Statement(words, background, lineOf(begin), ambiguity));
      words.clear();
    }
    ambiguity = "";
  }

  /** The offsets of successive calls must not decrease. */
  private int lineOf(int place) {
    for (; counted < place; counted++) {
      char c = text.charAt(counted);
      if (c == '\n' || (c == '\r' && !text.startsWith("\n", counted + 1))) {
        line++;
      }
    }
    return line;
  }

  private Word word() {
    int start = at;
    StringBuilder unquoted = new StringBuilder();
    StringBuilder typed = new StringBuilder();
    while (at < text.length() && (at < invisibleEnd || !endsWord(at))) {
      invisibleEnd = at < invisibleEnd ? invisibleEnd : skipInvisible(at);
      int from = at;
      char c = text.charAt(at++);
      if (from == start || (text.charAt(from - 1) == '=' && isOption(start, from - 1))) {
        int end = typographicEnd(c);
        if (end > 0) {
          String inside = text.substring(at, end);
          unquoted.append(inside);
          typed.append(TypographicCharacters.quoted(inside));
          ambiguity = "in ASCII quotes, the quotes " + c + text.charAt(end) + " belong to the text";
          at = end + 1;
          continue;
        }
      }
      switch (c) {
        case '\'', '"' -> quoted(c, unquoted);
        case '\\' -> {
          if (at < text.length()) {
            unquoted.append(text.charAt(at++));
          }
        }
        default -> unquoted.append(c);
      }
      typed.append(text, from, at);
    }
    return new Word(unquoted.toString(), typed.toString());
  }

  private boolean isOption(int from, int to) {
    return to - from <= MAX_OPTION_LENGTH
        && TypographicCharacters.isDash(text.charAt(from))
        && TypographicCharacters.plain(text.substring(from, to))
            .matches("[^\\w]{1,3}[A-Za-z][A-Za-z0-9-]*");
  }

  private void quoted(char quote, StringBuilder unquoted) {
    int start = at - 1;
    while (at < text.length()) {
      char c = text.charAt(at++);
      if (c == quote) {
        boolean overLines = longQuote < 0 && text.substring(start, at).indexOf('\n') >= 0;
        longQuote = overLines ? start : longQuote;
        return;
      }
      boolean escapes = c == '\\' && quote == '"' && at < text.length();
      if (escapes && (text.charAt(at) == '"' || text.charAt(at) == '\\')) {
        c = text.charAt(at++);
      }
      unquoted.append(c);
    }
    throw notClosed(start);
  }

  /**
   * Finds the end of the typographic quote before {@link #at}, on the same line. It prefers the end
   * of a word, so that an apostrophe does not close the quote.
   *
   * @return 0 if the character does not open a quote
   * @throws UsageException if the quote is not closed
   */
  private int typographicEnd(char quote) {
    String closing = TypographicCharacters.closing(quote);
    boolean again = !closing.isEmpty() && at < searched.getOrDefault(quote, 0);
    if (closing.isEmpty() || (again && TypographicCharacters.isApostrophe(quote))) {
      return 0;
    }
    int first = 0;
    int i = at;
    for (; i < text.length() && !isLineEnd(text.charAt(i)); i++) {
      if (closing.indexOf(text.charAt(i)) >= 0) {
        if (again || i + 1 == text.length() || endsWord(i + 1)) {
          return i;
        }
        first = first == 0 ? i : first;
      }
    }
    searched.put(quote, i);
    if (first == 0 && !TypographicCharacters.isApostrophe(quote)) {
      throw notClosed(at - 1);
    }
    return TypographicCharacters.isApostrophe(quote) ? 0 : first;
  }

  /**
   * An unclosed quote pairs with the next one, so the first quote that spans lines is the error.
   */
  private UsageException notClosed(int last) {
    int place = longQuote < 0 ? last : longQuote;
    return errorAt(
        place,
        "a quote (" + text.charAt(place) + ") is not closed",
        "close it, or put \\ before it");
  }

  private UsageException errorAt(int place, String message, String hint) {
    counted = 0;
    line = 1;
    int begins = Math.max(text.lastIndexOf('\n', place), text.lastIndexOf('\r', place)) + 1;
    return new UsageException(
        message, hint, lineOf(place), text.substring(begins).lines().findFirst().orElse(""));
  }

  private int skipInvisible(int from) {
    int place = from;
    while (place < text.length() && isInvisible(text.charAt(place))) {
      place++;
    }
    return place;
  }

  private boolean endsWord(int from) {
    int place = skipInvisible(from);
    if (place == text.length()) {
      return true;
    }
    char c = text.charAt(place);
    return c == ';'
        || isBlank(c)
        || isSingle('|', place)
        || (isSingle('&', place) && endsStatement(place + 1));
  }

  private void noteUnusualBlank(char c) {
    if (TypographicCharacters.isUnusualBlank(c) && !words.isEmpty() && text.charAt(at - 1) != c) {
      String word = Style.sanitize(LineLimits.shorten(words.get(words.size() - 1).text()));
      String space = String.format(Locale.ROOT, "an unusual space (U+%04X)", (int) c);
      ambiguity = word + " is followed by " + space + "; if it is part of a name, quote the name";
    }
  }

  /** Whether this character is at the offset, and is not doubled. */
  private boolean isSingle(char c, int place) {
    return text.charAt(place) == c
        && (place == 0 || text.charAt(place - 1) != c)
        && (place + 1 == text.length() || text.charAt(place + 1) != c);
  }

  /** Only blanks or a comment from here to the end of this command. */
  private boolean endsStatement(int from) {
    for (int i = from; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == ';' || c == '#' || isLineEnd(c)) {
        return true;
      }
      if (!isBlank(c)) {
        return false;
      }
    }
    return true;
  }
}
