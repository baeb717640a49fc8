package sandstore.node.service;

import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import sandstore.node.chunk.ChunkReader;
import sandstore.node.chunk.ChunkStore;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.ChunkState;
import sandstore.proto.ConduitRequest;
import sandstore.proto.ConduitResponse;
import sandstore.proto.DataFrame;
import sandstore.proto.Failure;
import sandstore.proto.ListChunksRequest;
import sandstore.proto.ProbeRequest;
import sandstore.proto.ProbeResponse;
import sandstore.proto.ReadChunkRequest;
import sandstore.proto.StatChunksRequest;
import sandstore.proto.StatChunksResponse;
import sandstore.proto.WriteFrame;
import sandstore.proto.WriteResult;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.ChunkSender;
import sandstore.wire.server.CallerId;
import sandstore.wire.server.DataConnectionListener;
import sandstore.wire.transport.DaemonThreads;

/** The gRPC service for chunks on this node's disk. It passes new chunks on along the chain. */
public final class ChunkEndpoint extends ChunkServiceGrpc.ChunkServiceImplBase {
  private final NodeId self;
  private final ChunkStore store;
  private final Channels channels;
  private final @Nullable DataConnectionListener dataListener;
  private final TransferBuffers buffers = new TransferBuffers();
  private final Executor senders;

  /**
   * The server's executor must allow blocking threads: each incoming chunk blocks one.
   *
   * @param channels to the other nodes of a chain; the caller closes them
   * @param dataListener closed by the caller; null to send data only in frames
   */
  public ChunkEndpoint(
      NodeId self,
      ChunkStore store,
      Channels channels,
      @Nullable DataConnectionListener dataListener) {
    this.self = self;
    this.store = store;
    this.channels = channels;
    this.dataListener = dataListener;
    this.senders = Executors.newCachedThreadPool(new DaemonThreads("chunk-send"));
  }

  @Override
  public StreamObserver<WriteFrame> write(StreamObserver<WriteResult> caller) {
    ServerCallStreamObserver<WriteResult> call = (ServerCallStreamObserver<WriteResult>) caller;
    return new ChunkWriteCall(self, store, channels, dataConnectionCall(), call);
  }

  /** For the current gRPC call. */
  private DataConnectionCall dataConnectionCall() {
    return new DataConnectionCall(dataListener, buffers, CallerId.current());
  }

  @Override
  public void conduit(ConduitRequest request, StreamObserver<ConduitResponse> caller) {
    UnaryReply.with(
        caller,
        () -> dataListener == null ? ConduitResponse.getDefaultInstance() : dataListener.offer());
  }

  @Override
  public void read(ReadChunkRequest request, StreamObserver<DataFrame> caller) {
    FlowControlledReply<DataFrame> reply = new FlowControlledReply<>(caller, channels.clock());
    DataConnectionCall data = dataConnectionCall();
    send(
        reply,
        () -> {
          boolean complete = false;
          try {
            data.use(request.getConduit());
            complete =
                request.getBatchCount() > 0
                    ? sendBatch(request.getBatchList(), reply)
                    : send(request, data, reply);
          } finally {
            data.release(complete);
          }
        });
  }

  private void send(FlowControlledReply<?> reply, FlowControlledReply.Body body) {
    senders.execute(Context.current().wrap(() -> reply.run(body)));
  }

  /**
   * @return whether all bytes were sent
   */
  private boolean send(
      ReadChunkRequest request, DataConnectionCall data, FlowControlledReply<DataFrame> reply)
      throws InterruptedException {
    try (ChunkReader chunk = store.open(key(request.getId()))) {
      if (request.hasCrc32C()) {
        chunk.requireChecksum(request.getCrc32C());
      }
      long from = request.getOffset();
      long wanted = request.getLength() == 0 ? chunk.length() - from : request.getLength();
      if (from < 0 || wanted < 0 || wanted > chunk.length() - from) {
        throw new DefiniteFailure(
            Failure.Code.BAD_REQUEST,
            "bytes " + from + " + " + wanted + " are not within " + chunk.length());
      }
      long at = from;
      long end = from + wanted;
      while (at < end && reply.awaitReady()) {
        int size = (int) Math.min(ChunkSender.MAX_ANNOUNCED_BYTES, end - at);
        OptionalInt crc32c = data.isUsed() ? chunk.crc32c(at, at + size) : OptionalInt.empty();
        long sent;
        if (!data.isUsed()) {
          sent = sendInFrame(chunk, at, end - at, reply);
        } else if (request.getUnread() && data.isZeroCopy() && crc32c.isPresent()) {
          sent = sendUnchecked(chunk, at, size, crc32c.getAsInt(), data, reply);
        } else {
          sent = sendChecked(chunk, at, size, crc32c, data, reply);
        }
        if (sent == 0) {
          return false;
        }
        at += sent;
      }
      channels.reportTransfer(self, CallerId.current(), at - from);
      return at == end;
    }
  }

  private boolean sendBatch(List<ChunkId> ids, FlowControlledReply<DataFrame> reply)
      throws InterruptedException {
    long bytes = 0;
    for (ChunkId id : ids) {
      if (!reply.awaitReady()) {
        return false;
      }
      DataFrame frame = readSmall(id);
      reply.send(frame);
      bytes += frame.getData().size();
    }
    channels.reportTransfer(self, CallerId.current(), bytes);
    return true;
  }

  /**
   * The frame is empty after a failure. The caller then reads that chunk alone, and learns the
   * cause.
   */
  private DataFrame readSmall(ChunkId id) {
    try (ChunkReader chunk = store.open(key(id))) {
      return chunk.read(0, ChunkRefs.SMALL_BYTES);
    } catch (DefiniteFailure unreadable) {
      return DataFrame.getDefaultInstance();
    }
  }

  private static long sendInFrame(
      ChunkReader chunk, long at, long atMost, FlowControlledReply<DataFrame> reply) {
    DataFrame frame = chunk.read(at, Math.min(ChunkSender.FRAME_BYTES, atMost));
    reply.send(frame);
    return frame.getData().size();
  }

  /** Sends bytes from the disk to the data connection. The receiver checks them. */
  private static long sendUnchecked(
      ChunkReader chunk,
      long at,
      int size,
      int crc32c,
      DataConnectionCall data,
      FlowControlledReply<DataFrame> reply) {
    announce(at, size, crc32c, reply);
    boolean complete = data.write((done, left, to) -> chunk.send(at + done, left, to), size, reply);
    return complete ? size : 0;
  }

  /**
   * Reads and checks the bytes, and sends them on the data connection.
   *
   * @param crc32c of {@code size} bytes; if it is empty, only the bytes of one buffer are sent
   */
  private long sendChecked(
      ChunkReader chunk,
      long at,
      int atMost,
      OptionalInt crc32c,
      DataConnectionCall data,
      FlowControlledReply<DataFrame> reply) {
    ByteBuffer buffer = buffers.take();
    try {
      ByteBuffer bytes = chunk.read(buffer, at, atMost);
      int size = crc32c.isPresent() ? atMost : bytes.remaining();
      announce(at, size, crc32c.isPresent() ? crc32c.getAsInt() : chunk.crc32c(bytes, at), reply);
      for (int sent = 0; sent < size; ) {
        ByteBuffer next = sent == 0 ? bytes : chunk.read(buffer.clear(), at + sent, size - sent);
        sent += next.remaining();
        if (!data.write(next, reply)) {
          return 0;
        }
      }
      return size;
    } finally {
      buffers.release(buffer);
    }
  }

  private static void announce(
      long offset, int length, int crc32c, FlowControlledReply<DataFrame> reply) {
    reply.send(
        DataFrame.newBuilder().setOffset(offset).setLength(length).setCrc32C(crc32c).build());
  }

  @Override
  public void stat(StatChunksRequest request, StreamObserver<StatChunksResponse> caller) {
    UnaryReply.with(
        caller,
        () ->
            StatChunksResponse.newBuilder()
                .addAllStates(
                    request.getIdsList().stream()
                        .map(id ->
                            request.getVerify()
                                ? store.states().verify(key(id))
                                : store.states().stat(key(id)))
                        .toList())
                .build());
  }

  @Override
  public void probe(ProbeRequest request, StreamObserver<ProbeResponse> caller) {
    UnaryReply.with(
        caller,
        () -> {
          store.probe();
          return ProbeResponse.getDefaultInstance();
        });
  }

  @Override
  public void list(ListChunksRequest request, StreamObserver<ChunkState> caller) {
    FlowControlledReply<ChunkState> reply = new FlowControlledReply<>(caller, channels.clock());
    send(
        reply,
        () -> {
          for (Iterator<ChunkState> i = store.states().list().iterator();
              i.hasNext() && reply.awaitReady(); ) {
            reply.send(i.next());
          }
        });
  }

  /**
   * @throws DefiniteFailure {@code BAD_REQUEST} if the id is not valid
   */
  static ChunkKey key(ChunkId id) {
    try {
      return ChunkKey.of(id);
    } catch (IllegalArgumentException e) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, String.valueOf(e.getMessage()), e);
    }
  }
}
