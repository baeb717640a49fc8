package sandstore.wire;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Failure;
import sandstore.wire.transport.Headers;
import sandstore.wire.transport.ShortText;

/**
 * An operation did not succeed. After a {@link DefiniteFailure}, it did not happen. After an {@link
 * UnknownOutcome}, it may have happened: only a read, or a retry with the same id, shows whether it
 * did.
 */
public abstract sealed class StoreException extends RuntimeException
    permits DefiniteFailure, UnknownOutcome {
  private static final long serialVersionUID = 1L;

  /** The limit for the message in a status. Trailers above 8 KiB close the connection. */
  private static final int MAX_TEXT_BYTES = 4_000;

  private final transient Failure failure;

  StoreException(Failure failure, @Nullable Throwable cause) {
    super(failure.getMessage(), cause);
    this.failure = failure;
  }

  /** Returns the failure as a protocol message. */
  public Failure failure() {
    return failure;
  }

  public Failure.Code code() {
    return failure.getCode();
  }

  /** Returns the same failure, outcome and cause with another message. */
  public StoreException withMessage(String message) {
    Failure reworded = failure.toBuilder().setMessage(message).build();
    StoreException copy =
        failure.getDefinite()
            ? new DefiniteFailure(reworded, getCause())
            : new UnknownOutcome(reworded, getCause());
    copy.setStackTrace(getStackTrace());
    return copy;
  }

  /** Returns the gRPC status that carries this failure. A long message is shortened. */
  public StatusRuntimeException toStatus() {
    String text = ShortText.within(MAX_TEXT_BYTES, failure.getMessage(), ShortText::utf8);
    Metadata trailers = new Metadata();
    trailers.put(Headers.FAILURE, failure.toBuilder().setMessage(text).build().toByteArray());
    return Status.FAILED_PRECONDITION.withDescription(text).asRuntimeException(trailers);
  }

  /** Returns the exception for a received failure. */
  public static StoreException of(Failure failure) {
    return failure.getDefinite() ? new DefiniteFailure(failure) : new UnknownOutcome(failure);
  }
}
