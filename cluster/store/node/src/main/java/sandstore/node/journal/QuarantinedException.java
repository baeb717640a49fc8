package sandstore.node.journal;

import org.jspecify.annotations.Nullable;

/** This node must not join the cluster: its state is damaged, or lacks acknowledged data. */
public final class QuarantinedException extends RuntimeException {
  /** The {@link #what} of a node whose log contradicts that of the majority. */
  public static final String HISTORY = "history";

  private final String what;

  /**
   * @param what {@code log}, {@code meta}, {@code snapshot}, {@code peer} or {@code history}
   * @param reason one sentence for the user
   */
  public QuarantinedException(String what, String reason) {
    this(what, reason, null);
  }

  public QuarantinedException(String what, String reason, @Nullable Throwable cause) {
    super(reason, cause);
    this.what = what;
  }

  public String what() {
    return what;
  }
}
