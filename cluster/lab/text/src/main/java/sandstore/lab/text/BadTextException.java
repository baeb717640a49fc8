package sandstore.lab.text;

/**
 * A file that cannot be read as text. The message begins with the file, and with the line and
 * column where there is one: {@code notes.lab:3:7: ..}. Nothing was changed.
 */
public final class BadTextException extends RuntimeException {
  private final String file;
  private final int line;
  private final int column;
  private final String problem;
  private final String hint;

  BadTextException(String file, int line, int column, String problem, String hint) {
    super(file + (line > 0 ? ":" + line + ":" + column + ": " : " ") + problem);
    this.file = file;
    this.line = line;
    this.column = column;
    this.problem = problem;
    this.hint = hint;
  }

  /** For an error without a position. The problem follows the name: {@code is a PDF}. */
  BadTextException(String file, String problem, String hint) {
    this(file, 0, 0, problem, hint);
  }

  /** The same error with another line number. */
  BadTextException inLine(int other) {
    return new BadTextException(file, other, column, problem, hint);
  }

  /** From 1; 0 if the file is wrong as a whole. */
  public int line() {
    return line;
  }

  /** From 1; 0 if the file is wrong as a whole. */
  public int column() {
    return column;
  }

  /** What to do about it. */
  public String hint() {
    return hint;
  }
}
