package sandstore.lessons.script;

/**
 * An error in a lesson's file.
 *
 * @param line from 1
 * @param column from 1
 */
public record LintError(String file, int line, int column, String message) {
  /**
   * An error inside of a text.
   *
   * @param position of the error in the text
   * @param line of the text's first character in the file
   * @param column likewise
   */
  static LintError in(
      String text, int position, String file, int line, int column, String message) {
    String before = text.substring(0, Math.min(position, text.length()));
    int lines = (int) before.chars().filter(c -> c == '\n').count();
    int inLine = position - (before.lastIndexOf('\n') + 1);
    return new LintError(file, line + lines, (lines == 0 ? column : 1) + inLine, message);
  }

  /** The same finding, as one that does not stop the lesson. */
  public LintError asWarning() {
    return new LintError(file, line, column, "warning: " + message);
  }

  @Override
  public String toString() {
    return file + ":" + line + ":" + column + ": " + message;
  }
}
