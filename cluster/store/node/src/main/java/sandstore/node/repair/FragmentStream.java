// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.DataFrame;
import sandstore.proto.Failure;
import sandstore.proto.ReadChunkRequest;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.error.Failures;

/** Reads one fragment from a node, in order, and verifies each frame. Not thread-safe. */
final class FragmentStream implements AutoCloseable {
  private final NodeId node;
  private final Context.CancellableContext call = Context.current().withCancellation();
  private final Iterator<DataFrame> frames;
  private ByteBuffer frame = ByteBuffer.allocate(0);

  /** Sends the request. It and all reads can throw a {@link StoreException}. */
  FragmentStream(Channels channels, ChunkRef chunk, int fragment) {
    node = new NodeId(chunk.getReplicas(fragment - 1));
    var request =
        ReadChunkRequest.newBuilder()
            .setId(ChunkRefs.fragment(chunk, fragment))
            .setLength(ChunkRefs.bytesOnNode(chunk));
    Context before = call.attach();
    try {
      frames =
          ChunkServiceGrpc.newBlockingStub(channels.to(node))
              .withDeadlineAfter(
                  ReplicaFetcher.limitMillis(chunk.getLength()), TimeUnit.MILLISECONDS)
              .read(request.build());
    } catch (StatusRuntimeException e) {
      call.cancel(null);
      throw Failures.fromStatus(e, false);
    } finally {
      call.detach(before);
    }
  }

  /** Fills the buffer up to its limit with the next bytes, and flips it. */
  void read(ByteBuffer to) {
    while (to.hasRemaining()) {
      if (!frame.hasRemaining()) {
        frame = next();
      }
      int bytes = Math.min(to.remaining(), frame.remaining());
      to.put(frame.slice(frame.position(), bytes));
      frame.position(frame.position() + bytes);
    }
    to.flip();
  }

  private ByteBuffer next() {
    try {
      DataFrame next = frames.hasNext() ? frames.next() : null;
      if (next == null || Crc32c.of(next.getData()) != next.getCrc32C()) {
        throw new DefiniteFailure(
            Failure.Code.CHUNK_CORRUPT, "the fragment from " + node + " arrived damaged");
      }
      return next.getData().asReadOnlyByteBuffer();
    } catch (StatusRuntimeException e) {
      throw Failures.fromStatus(e, true);
    }
  }

  @Override
  public void close() {
    call.cancel(null);
  }
}
