package sandstore.lab.condition;

/**
 * The result of a condition for one view.
 *
 * @param truth {@code UNKNOWN} is not true
 * @param saw the values of the names that the condition uses: {@code leader='node2', term=3}
 */
public record ConditionResult(Truth truth, String saw) {
  /** A condition is unknown if it depends on a value that is not known yet. */
  public enum Truth {
    TRUE,
    FALSE,
    UNKNOWN
  }

  public boolean isTrue() {
    return truth == Truth.TRUE;
  }
}
