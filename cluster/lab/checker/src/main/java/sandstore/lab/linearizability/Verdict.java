package sandstore.lab.linearizability;

/** The answer of the checker. Unknown is not a pass. */
public enum Verdict {
  LINEARIZABLE("linearizable", 0),
  NOT_LINEARIZABLE("not linearizable", 1),
  /** The search ran out of memory or was cancelled. */
  UNKNOWN("unknown", 3);

  private final String words;
  private final int status;

  Verdict(String words, int status) {
    this.words = words;
    this.status = status;
  }

  public String words() {
    return words;
  }

  /** The exit status for this verdict. */
  public int status() {
    return status;
  }
}
