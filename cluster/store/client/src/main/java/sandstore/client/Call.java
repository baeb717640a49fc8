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
 * @param inline lets a file of up to 64 KiB travel in its commit or its manifest. That is one call
 *     instead of four or two, but the listener does not see the way of the chunk
 * @param sliding starts the timeout again after each chunk, so a slow transfer does not fail
 */
public record Call(
    Optional<NodeId> at,
    Duration timeout,
    boolean stale,
    boolean hashed,
    boolean inline,
    boolean sliding) {
  public static final Call DEFAULT = new Call(Optional.empty(), Duration.ofSeconds(10), false);

  public Call(Optional<NodeId> at, Duration timeout, boolean stale) {
    this(at, timeout, stale, false);
  }

  public Call(Optional<NodeId> at, Duration timeout, boolean stale, boolean hashed) {
    this(at, timeout, stale, hashed, false);
  }

  public Call(
      Optional<NodeId> at, Duration timeout, boolean stale, boolean hashed, boolean inline) {
    this(at, timeout, stale, hashed, inline, false);
  }

  /** Returns these options with {@code hashed} set. */
  public Call withHash() {
    return new Call(at, timeout, stale, true, inline, sliding);
  }

  /** Returns these options with {@code inline} set. */
  public Call withInline() {
    return new Call(at, timeout, stale, hashed, true, sliding);
  }

  /** Returns these options with {@code sliding} set. */
  public Call withSliding() {
    return new Call(at, timeout, stale, hashed, inline, true);
  }
}
