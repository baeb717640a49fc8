package sandstore.shell.input;

import sandstore.lab.syntax.CommandLineParser;

/**
 * A possible completion.
 *
 * @param value the whole word
 * @param shown in the list; for long words only the part that differs
 * @param about a short description; may be empty
 * @param whole the word is complete, and a space may follow
 */
public record CompletionOffer(String value, String shown, String about, boolean whole) {
  /** The line with this offer in place of its last word. */
  public String applyTo(String line) {
    String word = value.matches("[\\w/.,:<>=|-]+") ? value : CommandLineParser.quoted(value);
    return line.substring(0, TypedWords.before(line, line.length()).start())
        + word
        + (whole ? " " : "");
  }

  static CompletionOffer of(String value) {
    return new CompletionOffer(value, value, "", true);
  }

  static CompletionOffer of(String value, String about) {
    return new CompletionOffer(value, value, about, true);
  }
}
