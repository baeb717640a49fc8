package sandstore.lessons.script;

import java.util.List;

/** The file is not a valid lesson. Nothing of it was run. */
public final class LessonException extends Exception {
  private final transient List<LintError> mistakes;

  LessonException(List<LintError> mistakes) {
    super(mistakes.get(0).toString());
    this.mistakes = List.copyOf(mistakes);
  }

  /** Throws if there are errors. */
  static void requireNone(List<LintError> mistakes) throws LessonException {
    if (!mistakes.isEmpty()) {
      throw new LessonException(mistakes);
    }
  }

  /** At least one, in the order of the file. */
  public List<LintError> mistakes() {
    return mistakes;
  }
}
