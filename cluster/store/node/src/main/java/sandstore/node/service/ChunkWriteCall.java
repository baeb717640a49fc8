// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.node.chunk.ChunkStore;
import sandstore.proto.DataFrame;
import sandstore.proto.Failure;
import sandstore.proto.WriteFrame;
import sandstore.proto.WriteHeader;
import sandstore.proto.WriteResult;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.chunk.ChunkSender;
import sandstore.wire.error.Failures;
import sandstore.wire.server.CallerId;
import sandstore.wire.transport.CallDeadline;

/**
 * The gRPC call that brings an {@link IncomingChunk}. It requests another frame only after the last
 * one has been stored and sent on. So the memory for a chunk is limited to {@link #WINDOW_FRAMES}
 * frames and one of the {@link TransferBuffers}.
 *
 * <p>The data is in the frame, or comes on the data connection that the header names. In that case
 * it is read after the message that announces it. One message can announce several frames.
 *
 * <p>The whole call fails only if the stream itself is wrong: a damaged frame, a gap, a wrong
 * length. gRPC calls one method at a time.
 */
final class ChunkWriteCall implements StreamObserver<WriteFrame> {
  /** gRPC decodes one frame while this node writes another. */
  private static final int WINDOW_FRAMES = 2;

  private static final int FRAME_BYTES = ChunkSender.DATA_CONNECTION_FRAME_BYTES;

  /** What the header has started. */
  private record Transfer(long length, LocalReplica replica, IncomingChunk chunk) {
    long missing() {
      return length - chunk.received();
    }
  }

  private interface Step {
    void run() throws InterruptedException;
  }

  private final NodeId self;
  private final ChunkStore store;
  private final Channels channels;
  private final DataConnectionCall data;
  private final ServerCallStreamObserver<WriteResult> caller;

  private @Nullable Transfer transfer;
  private boolean ended;
  private NodeId sender = NodeId.NONE;

  ChunkWriteCall(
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

  @Override
  public void onNext(WriteFrame frame) {
    run(() -> {
      if (frame.hasHeader()) {
        begin(frame.getHeader());
      } else {
        receive(started(), frame.getData());
      }
    });
  }

  @Override
  public void onCompleted() {
    run(() -> {
      IncomingChunk chunk = started().chunk();
      check(started().missing() == 0, "only " + chunk.received() + " bytes came");
      channels.reportTransfer(sender, self, chunk.received());
      answer(chunk.finish());
    });
  }

  /** The caller has cancelled the call, or its deadline has passed. */
  @Override
  public void onError(Throwable t) {
    discard("the caller went away");
  }

  private void begin(WriteHeader header) {
    check(transfer == null, "a second header");
    check(header.getLength() >= 0, "a negative length");
    data.use(header.getConduit());
    sender = header.getDryRun() ? NodeId.NONE : CallerId.current();
    if (!header.getDryRun()
        && !LocalReplica.isNearStartOfFile(ChunkEndpoint.key(header.getId()), header.getLength())) {
      data.buffers().allocateLarge();
    }
    List<NodeId> next = header.getNextList().stream().map(NodeId::new).toList();
    check(!next.contains(self), "the chain comes back to " + self);
    LocalReplica replica = new LocalReplica(self, store, header, CallerId.current());
    IncomingChunk chunk;
    try {
      ReplicaChain rest = ReplicaChain.open(channels, next, header, CallDeadline.current());
      chunk = new IncomingChunk(replica, rest, channels.clock());
    } catch (RuntimeException e) {
      replica.discard();
      throw e;
    }
    transfer = new Transfer(header.getLength(), replica, chunk);
    if (!chunk.isWanted()) {
      answer(chunk.refusal());
    }
  }

  private Transfer started() {
    if (transfer == null) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "no header");
    }
    return transfer;
  }

  private void receive(Transfer to, DataFrame frame) throws InterruptedException {
    long offset = frame.getOffset();
    check(offset == to.chunk().received(), "a frame is missing before " + offset);
    check(frame.getLength() + frame.getData().size() <= to.missing(), "more bytes than announced");
    if (frame.getLength() == 0) {
      ByteBuffer bytes = frame.getData().asReadOnlyByteBuffer();
      to.chunk().accept(bytes, frame.getCrc32C());
      to.replica().flush(bytes);
    } else {
      receiveAnnounced(to, frame);
    }
    if (to.missing() > 0) {
      caller.request(1);
    }
  }

  /** Reads frames from the data connection. Each goes on at once; a full buffer is written. */
  private void receiveAnnounced(Transfer to, DataFrame frames) throws InterruptedException {
    List<Integer> crc32cs = checksums(frames);
    to.chunk().announce(frames);
    int left = frames.getLength();
    boolean large = left > FRAME_BYTES && to.replica().writesDirectly();
    ByteBuffer buffer = large ? data.buffers().takeLarge() : data.buffers().take();
    try {
      for (int crc32c : crc32cs) {
        int size = Math.min(FRAME_BYTES, left);
        ByteBuffer bytes = buffer.slice(buffer.position(), size);
        data.read(bytes, () -> !caller.isCancelled());
        to.chunk().accept(bytes.flip(), crc32c);
        left -= size;
        buffer.position(buffer.position() + size);
        if (buffer.remaining() < FRAME_BYTES || left == 0) {
          to.replica().flush(buffer.flip());
          buffer.clear();
        }
      }
    } finally {
      data.buffers().release(buffer);
    }
  }

  /** The checksum of each announced frame. */
  private static List<Integer> checksums(DataFrame frames) {
    check(frames.getData().isEmpty(), "data both in the frame and on the data connection");
    List<Integer> crc32cs =
        frames.getPartCrc32CCount() == 0 ? List.of(frames.getCrc32C()) : frames.getPartCrc32CList();
    int size = frames.getLength();
    long most = Math.min(ChunkSender.MAX_ANNOUNCED_BYTES, (long) crc32cs.size() * FRAME_BYTES);
    check(size > 0 && size <= most, "a frame that is too long");
    check(size > (crc32cs.size() - 1L) * FRAME_BYTES, "more checksums than frames");
    return crc32cs;
  }

  private void answer(WriteResult result) {
    ended = true;
    data.release(started().missing() == 0);
    caller.onNext(result);
    caller.onCompleted();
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

  private void refuse(RuntimeException e) {
    discard(String.valueOf(e.getMessage()));
    caller.onError(Failures.toStatus(e));
  }

  private void discard(String reason) {
    ended = true;
    data.release(false);
    if (transfer != null) {
      transfer.chunk().discard(reason);
    }
  }

  private static void check(boolean ok, String problem) {
    if (!ok) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, problem);
    }
  }
}
