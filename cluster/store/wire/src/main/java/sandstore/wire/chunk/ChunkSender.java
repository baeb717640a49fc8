package sandstore.wire.chunk;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Channel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import sandstore.proto.DataFrame;
import sandstore.proto.Failure;
import sandstore.proto.WriteFrame;
import sandstore.proto.WriteHeader;
import sandstore.proto.WriteResult;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.data.DataConnection;

/**
 * The caller's side of one {@code ChunkService.Write}. It sends frames as fast as the receiver
 * accepts them, and gets one result. The client uses it for the first node of a chain, and each
 * node for the next.
 *
 * <p>Call {@link #awaitReady} before each {@link #send}. Then this process buffers at most {@link
 * WriteCall#WINDOW_BYTES} and one frame. Only one thread at a time may use a sender.
 *
 * <p>With a data connection, the call starts at the first announcement. If that covers the whole
 * chunk, the call is small, and can use the multiplexed stream.
 */
public final class ChunkSender {
  /** The data in one gRPC frame: half the protocol's limit, so that two hops overlap. */
  public static final int FRAME_BYTES = 512 << 10;

  /** The data in one frame on a data connection. It is larger, to need fewer announcements. */
  public static final int DATA_CONNECTION_FRAME_BYTES = 1 << 20;

  /** The most bytes that one message announces. Fewer messages take less processor time. */
  public static final int MAX_ANNOUNCED_BYTES = 8 << 20;

  /**
   * How long a sender waits without progress, for each remaining node of the chain. The sender
   * nearest to the end times out first, and can still report that to the earlier ones.
   */
  public static final Duration TIMEOUT_PER_HOP = Duration.ofSeconds(2);

  /** After the data connection breaks, how long to wait for the status that gives the reason. */
  private static final Duration STATUS_WAIT = Duration.ofMillis(500);

  private final WriteCall call;

  /** Whether the receiver passes the chunk on to another node. */
  private volatile boolean passedOn;

  private final ClusterClock clock;
  private final @Nullable DataConnection connection;

  /** The first message, until the call starts. */
  private @Nullable WriteFrame header;

  private boolean finished;
  private long finishedNanos;

  /** Whether the data connection broke while the call was running. */
  private boolean broken;

  private long chunkLength = -1;
  private long announcedEnd;
  private long sentEnd;
  private boolean allSent = true;
  private boolean released;

  private ChunkSender(
      Channel channel,
      ClusterClock clock,
      BooleanSupplier holdsChains,
      Duration limit,
      @Nullable DataConnection connection) {
    this.clock = clock;
    this.call = new WriteCall(channel, clock, limit, () -> passedOn && holdsChains.getAsBoolean());
    this.connection = connection;
  }

  /** Returns how long to wait without progress when this many nodes of the chain remain. */
  public static Duration idleTimeout(int nodesAhead) {
    return TIMEOUT_PER_HOP.multipliedBy(Math.max(1, nodesAhead));
  }

  /**
   * Starts a write. It uses a data connection if one is available.
   *
   * @param limit the timeout of the whole call
   * @throws StoreException if the node has no address
   */
  public static ChunkSender open(Channels channels, NodeId node, Duration limit) {
    Channel channel = channels.to(node);
    DataConnection connection = channels.conduit(node);
    return connection == null
        ? open(channel, channels.clock(), channels::holdsChains, limit)
        : new ChunkSender(channel, channels.clock(), channels::holdsChains, limit, connection);
  }

  /** Starts a write that carries the data in gRPC frames, and waits in real time. */
  public static ChunkSender open(Channel channel, Duration limit) {
    return open(channel, ClusterClock.REAL, () -> false, limit);
  }

  private static ChunkSender open(
      Channel channel, ClusterClock clock, BooleanSupplier holdsChains, Duration limit) {
    ChunkSender sender = new ChunkSender(channel, clock, holdsChains, limit, null);
    sender.call.start(false);
    return sender;
  }

  /**
   * Prepares the write of a small chunk. If one frame has all its bytes, the whole call is one
   * message on the multiplexed stream.
   */
  public static ChunkSender openSmall(Channels channels, NodeId node, Duration limit) {
    return new ChunkSender(channels.to(node), channels.clock(), channels::holdsChains, limit, null);
  }

  /** Starts the call if it has waited for the first data. */
  private void start(boolean atOnce) {
    if (!call.isNew()) {
      return;
    }
    try {
      call.start(atOnce);
    } catch (StoreException noAddress) {
      return; // result() throws it
    }
    if (header != null) {
      call.send(header);
    }
  }

  /**
   * Waits until a frame may be sent.
   *
   * @return false if the call has ended
   * @throws StoreException if the receiver accepts nothing within the timeout
   */
  public boolean awaitReady(Duration timeout) throws InterruptedException {
    if (broken) {
      awaitEnd();
      return false;
    }
    return call.awaitReady(timeout);
  }

  /** Returns the maximum number of data bytes in a frame. */
  public int frameBytes() {
    return connection == null ? FRAME_BYTES : DATA_CONNECTION_FRAME_BYTES;
  }

  /** Sends the first frame. */
  public void send(WriteHeader first) {
    chunkLength = first.getLength();
    passedOn = first.getNextCount() > 0;
    WriteHeader.Builder builder = first.toBuilder().clearConduit();
    if (connection != null) {
      builder.setConduit(connection.id());
    }
    header = WriteFrame.newBuilder().setHeader(builder).build();
    if (!call.isNew()) {
      call.send(header);
    }
  }

  /**
   * Announces several frames with one message. Then {@link #send} each of them; all but the last
   * must have {@link #DATA_CONNECTION_FRAME_BYTES}. Does nothing without a data connection.
   *
   * @param length the bytes of all frames; at most {@link #MAX_ANNOUNCED_BYTES}
   * @param crc32cs the checksum of each frame
   */
  public void announce(long offset, int length, List<Integer> crc32cs) {
    if (connection != null && crc32cs.size() > 1) {
      var frames = DataFrame.newBuilder().setOffset(offset).setLength(length);
      announce(frames.addAllPartCrc32C(crc32cs).build());
    }
  }

  private void announce(DataFrame frames) {
    announcedEnd = frames.getOffset() + frames.getLength();
    boolean last = announcedEnd == chunkLength;
    start(last);
    call.send(WriteFrame.newBuilder().setData(frames).build());
    if (last) {
      call.halfClose(); // now, so that it travels with the announcement
    }
  }

  /**
   * Sends data. With a data connection, the data has left this process on return. Without one, a
   * direct buffer is copied, and a heap buffer must not change until the call ends.
   *
   * @param offset the position in the chunk
   * @param data at most {@link #frameBytes}; not changed
   * @param crc32c the checksum of the data
   * @throws StoreException if the receiver accepts nothing within the timeout
   */
  public void send(long offset, ByteBuffer data, int crc32c, Duration timeout) {
    send(offset, data, crc32c, timeout, null);
  }

  /**
   * Sends data that is also available from a source.
   *
   * @param source writes the same bytes directly to the data connection; null to use the buffer
   */
  public void send(
      long offset,
      ByteBuffer data,
      int crc32c,
      Duration timeout,
      DataConnection.@Nullable Source source) {
    DataFrame.Builder frame = DataFrame.newBuilder().setOffset(offset).setCrc32C(crc32c);
    if (connection == null) {
      frame.setData(
          data.isDirect()
              ? ByteString.copyFrom(data.duplicate())
              : UnsafeByteOperations.unsafeWrap(data.duplicate()));
      start(data.remaining() == chunkLength);
      send(WriteFrame.newBuilder().setData(frame).build());
      return;
    }
    if (offset >= announcedEnd) {
      announce(frame.setLength(data.remaining()).build());
    }
    sentEnd = offset + data.remaining();
    var policy = DataConnection.StallPolicy.on(clock, idle -> keepWaiting(idle, timeout));
    boolean sent = false;
    try {
      sent =
          !broken
              && !isOver()
              && ((source == null || !connection.isZeroCopy())
                  ? connection.write(data.duplicate(), policy)
                  : connection.write(source, data.remaining(), policy));
    } catch (IOException e) {
      broken = !isOver();
    } finally {
      allSent &= sent;
    }
  }

  private boolean keepWaiting(long idleNanos, Duration timeout) {
    if (idleNanos > timeout.toNanos() && !call.isPaused()) {
      throw WriteCall.stalled(timeout);
    }
    return !isOver();
  }

  /** Sends a frame. Does nothing after the call has ended. */
  public void send(WriteFrame frame) {
    start(false);
    call.send(frame);
  }

  /** Signals that all frames were sent. */
  public void finish() {
    if (!finished && !isOver()) {
      finished = true;
      finishedNanos = clock.nanos();
      start(true);
      call.halfClose();
    }
  }

  /** Whether the call has ended, with a result or a failure. */
  public boolean isOver() {
    return call.isOver();
  }

  /**
   * Waits for the outcome on each remaining node of the chain.
   *
   * @throws StoreException if the call fails, or does not end within the timeout
   */
  public WriteResult result(Duration timeout) throws InterruptedException {
    if (broken) {
      awaitEnd();
    }
    start(false);
    WriteResult all = call.result(timeout);
    release(true);
    return all;
  }

  /** Waits for the status of the call, which says why the data connection broke. */
  private void awaitEnd() throws InterruptedException {
    if (call.isHeld() || !call.awaitEnd(STATUS_WAIT)) {
      throw new UnknownOutcome(Failure.Code.UNREACHABLE, "the connection for its data broke");
    }
  }

  private void release(boolean answered) {
    if (connection != null && !released) {
      released = true;
      connection.release(answered && allSent && sentEnd == chunkLength);
    }
  }

  /**
   * Returns the latency of the next node: from the last frame to its reply, minus its own wait for
   * later nodes. Returns 0 if there is no reply, or if not all frames were sent.
   */
  public long waitedMicros() {
    return finished ? call.waitedMicros(finishedNanos) : 0;
  }

  /** Cancels the call if it is running. The receiver discards the data. */
  public void cancel(String why) {
    release(false);
    call.cancel(why);
  }
}
