package sandstore.lessons.script;

/**
 * A command in a lesson.
 *
 * @param fails it must fail, because the lesson shows a failure; written {@code ! mkdir /a}
 * @param line in the file, from 1
 * @param quiet it only prepares the cluster, so the lesson shows neither the line nor its reply
 */
public record TypedLine(String text, boolean fails, int line, boolean quiet) {
  /** A line that is shown. */
  public TypedLine(String text, boolean fails, int line) {
    this(text, fails, line, false);
  }

  /** Whether learners see the line. A line that only waits is never shown. */
  public boolean isShown() {
    return !quiet && !text.startsWith("wait ");
  }

  /** Whether the line starts a cluster. */
  public boolean startsCluster() {
    return text.startsWith("up ");
  }
}
