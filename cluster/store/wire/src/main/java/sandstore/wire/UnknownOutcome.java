package sandstore.wire;

import org.jspecify.annotations.Nullable;
import sandstore.proto.Failure;

/** The operation may have happened, or may still happen. */
public final class UnknownOutcome extends StoreException {
  private static final long serialVersionUID = 1L;

  /** Says the outcome, after the cause. */
  public static final String CLAUSE = "; it may have happened";

  /** For a message that says the outcome itself, so that no caller adds it again. */
  public static UnknownOutcome stated(
      Failure.Code code, String message, @Nullable Throwable cause) {
    return new UnknownOutcome(
        Failure.newBuilder().setCode(code).setMessage(message).setStatesOutcome(true).build(),
        cause);
  }

  public UnknownOutcome(Failure failure) {
    this(failure, null);
  }

  public UnknownOutcome(Failure failure, @Nullable Throwable cause) {
    super(failure.toBuilder().setDefinite(false).build(), cause);
  }

  public UnknownOutcome(Failure.Code code, String message) {
    this(code, message, null);
  }

  public UnknownOutcome(Failure.Code code, String message, @Nullable Throwable cause) {
    super(Failure.newBuilder().setCode(code).setMessage(message).setDefinite(false).build(), cause);
  }
}
