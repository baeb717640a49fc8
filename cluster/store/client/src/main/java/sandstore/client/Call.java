package sandstore.client;

import java.time.Duration;
import java.util.Optional;
import sandstore.wire.NodeId;

/**
 * The options of an operation.
 *
 * @param at if present, the client sends each metadata request once to this node and follows no
 *     redirect
 * @param timeout for the whole operation, including retries and transfer
 * @param stale lets a read return what the node has applied, which may be out of date
 * @param hashed makes a get verify the SHA-256 also of a file above 4 MiB
 */
public record Call(Optional<NodeId> at, Duration timeout, boolean stale, boolean hashed) {
  public static final Call DEFAULT = new Call(Optional.empty(), Duration.ofSeconds(10), false);

  public Call(Optional<NodeId> at, Duration timeout, boolean stale) {
    this(at, timeout, stale, false);
  }

  /** Returns these options with {@code hashed} set. */
  public Call withHash() {
    return new Call(at, timeout, stale, true);
  }
}
