package sandstore.node.service;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.chunk.ChunkWriter;
import sandstore.proto.DataFrame;
import sandstore.proto.Failure;
import sandstore.proto.ReplicaOutcome;
import sandstore.proto.WriteFrame;
import sandstore.proto.WriteHeader;
import sandstore.proto.WriteResult;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkSender;
import sandstore.wire.data.DataConnection;
import sandstore.wire.error.Failures;
import sandstore.wire.server.CallerId;
import sandstore.wire.transport.CallDeadline;

/**
 * Receives one chunk. It verifies each frame, writes it here, sends it to the next node of the
 * chain, and only then requests another one. So the memory for a chunk is limited to {@link
 * #WINDOW_FRAMES} frames and one of the {@link TransferBuffers}.
 *
 * <p>The data is in the frame, or comes on the data connection that the header names. In that case
 * it is read after the message that announces it. One message can announce several frames.
 *
 * <p>Failures of the two halves are independent. If this disk fails, the frames still go to the
 * next node; if the next node fails, this replica still counts. The answer has the outcome of each
 * replica. The whole call fails only if the stream itself is wrong: a damaged frame, a gap, a wrong
 * length. gRPC calls one method at a time.
 */
final class IncomingChunk implements StreamObserver<WriteFrame> {
  /** gRPC decodes one frame while this node writes another. */
  private static final int WINDOW_FRAMES = 2;

  private static final long CACHED_FILE_BYTES = 64 << 20;

  private final NodeId self;
  private final ChunkStore store;
  private final Channels channels;
  private final DataConnectionCall data;
  private final ServerCallStreamObserver<WriteResult> caller;

  private long length = -1; // until the header has arrived
  private @Nullable ChunkWriter chunkWriter;
  private @Nullable ReplicaChain chain;
  private @Nullable DefiniteFailure problem;
  private long received;
  private boolean ended;
  private boolean dryRun;

  IncomingChunk(
      NodeId self,
      ChunkStore store,
      Channels channels,
      DataConnectionCall data,
      ServerCallStreamObserver<WriteResult> caller) {
    this.self = self;
    this.store = store;
    this.channels = channels;
    this.data = data;
    this.caller = caller;
    caller.disableAutoRequest();
    caller.setOnCancelHandler(() -> {}); // gRPC also calls onError
    caller.request(1 + WINDOW_FRAMES); // the header comes first
  }

  private interface Step {
    void run() throws InterruptedException;
  }

  /** Runs a step, and ends the call if it fails. */
  private void run(Step step) {
    if (ended) {
      return;
    }
    try {
      step.run();
    } catch (RuntimeException e) {
      refuse(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      refuse(new UnknownOutcome(Failure.Code.CANCELLED, self + " is shutting down", e));
    }
  }

  @Override
  public void onNext(WriteFrame frame) {
    run(
        () -> {
          if (frame.hasHeader()) {
            begin(frame.getHeader());
          } else {
            receive(frame.getData());
            if (received < length) {
              caller.request(1);
            }
          }
        });
  }

  private void begin(WriteHeader header) {
    check(length < 0, "a second header");
    check(header.getLength() >= 0, "a negative length");
    length = header.getLength();
    data.use(header.getConduit());
    dryRun = header.getDryRun();
    ChunkKey key = ChunkEndpoint.key(header.getId());
    if (!dryRun && !isNearStartOfFile(key, length)) {
      data.buffers().allocateLarge();
    }
    try {
      chunkWriter = dryRun ? null : store.begin(key, header.getLength());
    } catch (DefiniteFailure e) {
      check(e.code() != Failure.Code.BAD_REQUEST, String.valueOf(e.getMessage()));
      problem = e;
    }
    if (chunkWriter != null && !isWorthCaching(CallerId.current(), key, length)) {
      chunkWriter.bypassCache();
    }
    if (header.getNextCount() > 0) {
      List<NodeId> rest = header.getNextList().stream().map(NodeId::new).toList();
      check(!rest.contains(self), "the chain comes back to " + self);
      chain = ReplicaChain.open(channels, rest, header, CallDeadline.current());
    }
    if (chunkWriter == null && chain == null && !dryRun) {
      answer(own(), List.of(), 0); // no node can use the data
    }
  }

  /**
   * Readers ask the head of the chain first, so only its replica is worth the memory. The head
   * caches only the beginning of a large file, because the rest would push other files out.
   */
  static boolean isWorthCaching(NodeId sender, ChunkKey key, long length) {
    return !sender.isNode() && isNearStartOfFile(key, length);
  }

  /**
   * The position is an estimate from the stored length: it is too low for a short last chunk, a
   * compressed chunk or a fragment.
   */
  private static boolean isNearStartOfFile(ChunkKey key, long length) {
    return key.index() * length < CACHED_FILE_BYTES;
  }

  private void receive(DataFrame frame) throws InterruptedException {
    check(length >= 0, "no header");
    check(frame.getOffset() == received, "a frame is missing before " + frame.getOffset());
    int size = frame.getLength() + frame.getData().size();
    check(size <= length - received, "more bytes than announced");
    if (frame.getLength() == 0) {
      store(frame.getData().asReadOnlyByteBuffer(), frame.getCrc32C());
      return;
    }
    check(frame.getData().isEmpty(), "data both in the frame and on the data connection");
    List<Integer> crc32cs =
        frame.getPartCrc32CCount() == 0 ? List.of(frame.getCrc32C()) : frame.getPartCrc32CList();
    int part = ChunkSender.DATA_CONNECTION_FRAME_BYTES;
    check(
        size > 0 && size <= ChunkSender.MAX_ANNOUNCED_BYTES && size <= (long) crc32cs.size() * part,
        "a frame that is too long");
    check(size > (crc32cs.size() - 1L) * part, "more checksums than frames");
    if (chain != null) {
      chain.announce(frame);
    }
    long end = received + size;
    boolean large = size > part && chunkWriter != null && !isCached();
    ByteBuffer buffer = large ? data.buffers().takeLarge() : data.buffers().take();
    try {
      for (int crc32c : crc32cs) {
        ByteBuffer bytes = buffer.slice(buffer.position(), (int) Math.min(part, end - received));
        data.read(bytes, () -> !caller.isCancelled());
        if (large) {
          collect(bytes.flip(), crc32c, buffer, end);
        } else {
          store(bytes.flip(), crc32c);
        }
      }
    } finally {
      data.buffers().release(buffer);
    }
  }

  /**
   * Forwards a frame at once, but writes it together with the others in its buffer.
   *
   * @param bytes lie in the buffer, at its position
   * @param end the offset after the last announced frame
   */
  private void collect(ByteBuffer bytes, int crc32c, ByteBuffer buffer, long end)
      throws InterruptedException {
    verify(bytes, crc32c);
    forward(bytes, crc32c, null);
    received += bytes.remaining();
    buffer.position(buffer.position() + bytes.remaining());
    if (!buffer.hasRemaining() || received == end) {
      write(buffer.flip());
      buffer.clear();
    }
  }

  private void store(ByteBuffer bytes, int crc32c) throws InterruptedException {
    verify(bytes, crc32c);
    if (isCached()) {
      write(bytes);
      forward(bytes, crc32c, written(received));
    } else {
      forward(bytes, crc32c, null); // first, because an uncached write waits for the device
      write(bytes);
    }
    received += bytes.remaining();
  }

  private boolean isCached() {
    return chunkWriter != null && chunkWriter.canSend();
  }

  private void verify(ByteBuffer bytes, int crc32c) {
    ChunkWriter writer = chunkWriter;
    boolean sound =
        writer == null ? Crc32c.of(bytes) == crc32c : writer.verifyAndAdd(received, bytes, crc32c);
    if (!sound) {
      throw new DefiniteFailure(
          Failure.Code.CHUNK_CORRUPT,
          "the frame at " + received + " was damaged on its way to " + self);
    }
  }

  private void write(ByteBuffer bytes) {
    if (chunkWriter == null) {
      return;
    }
    try {
      chunkWriter.writeAccepted(bytes);
    } catch (DefiniteFailure e) {
      problem = e;
      chunkWriter = null; // it has deleted what it had written
    }
  }

  private void forward(ByteBuffer bytes, int crc32c, DataConnection.@Nullable Source source)
      throws InterruptedException {
    if (chain != null) {
      chain.send(received, bytes, crc32c, source);
    }
  }

  /** Sends written bytes from the disk to the next node; null if they are in no cached file. */
  private DataConnection.@Nullable Source written(long offset) {
    ChunkWriter writer = chunkWriter;
    return writer != null && writer.canSend()
        ? (done, left, to) -> writer.send(offset + done, left, to)
        : null;
  }

  @Override
  public void onCompleted() {
    run(this::finish);
  }

  private void finish() throws InterruptedException {
    check(length >= 0, "no header");
    check(received == length, "only " + received + " bytes came");
    if (chain != null) {
      chain.finish(); // all nodes force their replicas at the same time
    }
    int crc32c = 0;
    if (chunkWriter != null) {
      try {
        crc32c = chunkWriter.finish().crc32c();
      } catch (DefiniteFailure e) {
        problem = e;
      }
    }
    long durable = System.nanoTime();
    WriteResult rest = chain == null ? WriteResult.getDefaultInstance() : chain.result();
    long waited = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - durable);
    answer(
        own().setRestMicros(waited),
        rest.getReplicasList(),
        problem == null ? crc32c : rest.getCrc32C());
  }

  private ReplicaOutcome.Builder own() {
    ReplicaOutcome.Builder own = ReplicaOutcome.newBuilder().setNode(self.name());
    return problem == null
        ? own.setStored(!dryRun)
        : own.setProblem(String.valueOf(problem.getMessage())).setCode(problem.code());
  }

  private void answer(ReplicaOutcome.Builder own, List<ReplicaOutcome> rest, int crc32c) {
    ended = true;
    data.release(received == length);
    caller.onNext(
        WriteResult.newBuilder().addReplicas(own).addAllReplicas(rest).setCrc32C(crc32c).build());
    caller.onCompleted();
  }

  /** The caller has cancelled the call, or its deadline has passed. */
  @Override
  public void onError(Throwable t) {
    discard("the caller went away");
  }

  private void refuse(RuntimeException e) {
    discard(String.valueOf(e.getMessage()));
    caller.onError(Failures.toStatus(e));
  }

  private void discard(String reason) {
    ended = true;
    data.release(false);
    if (chain != null) {
      chain.cancel(reason);
    }
    if (chunkWriter != null) {
      chunkWriter.close();
    }
  }

  private static void check(boolean ok, String problem) {
    if (!ok) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, problem);
    }
  }
}
