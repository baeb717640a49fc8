package sandstore.lab.history;

import sandstore.lab.reply.Style;

/**
 * A file is not a valid history. The message begins with the file and the line: {@code h.edn:12:}.
 */
public final class HistoryException extends RuntimeException {
  HistoryException(String file, long line, String problem) {
    super(file + ":" + line + ": " + problem);
  }

  static String excerpt(String text) {
    return excerpt(text, 40);
  }

  /** Text from a file, shortened to one line for a message. */
  static String excerpt(String text, int maxLength) {
    String clean = Style.sanitize(text);
    return clean.length() <= maxLength ? clean : clean.substring(0, maxLength) + "..";
  }
}
