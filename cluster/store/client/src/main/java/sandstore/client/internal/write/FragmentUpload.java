// SPDX-License-Identifier: Apache-2.0
package sandstore.client.internal.write;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import sandstore.client.internal.transfer.ChunkBuffers;
import sandstore.client.internal.transfer.ClientResources;
import sandstore.proto.Failure;
import sandstore.proto.ReplicaOutcome;
import sandstore.proto.Waited;
import sandstore.proto.WriteHeader;
import sandstore.proto.WriteResult;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkSender;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.erasure.ErasureCoder;

/**
 * One attempt to store a coded chunk. It sends each fragment to its own node, a frame of each at a
 * time, and computes the parities on the way. A node that fails is left out. Use an instance once.
 */
final class FragmentUpload {
  private final ClientResources client;
  private final Redundancy code;
  private final List<NodeId> nodes;
  private final Duration timeout = ChunkSender.idleTimeout(2);

  /** The fragments that have not failed. */
  private final Map<Integer, ChunkSender> senders = new TreeMap<>();

  private final Map<Integer, ReplicaOutcome> outcomes = new TreeMap<>();

  /** Whether the wait for one result has timed out. All other nodes have had that time too. */
  private boolean resultOverdue;

  /**
   * @param nodes by fragment; with fewer nodes, the last fragments stay missing
   */
  FragmentUpload(ClientResources client, Redundancy code, List<NodeId> nodes) {
    this.client = client;
    this.code = code;
    this.nodes = nodes;
  }

  /**
   * Returns the outcome on each node, in order.
   *
   * @param limit the timeout of each call
   * @param progress gets the bytes of the chunk that were sent since its last call
   */
  List<ReplicaOutcome> send(
      ChunkKey key, byte[] bytes, int length, Duration limit, IntConsumer progress)
      throws InterruptedException {
    try {
      for (int fragment = 1; fragment <= nodes.size(); fragment++) {
        open(key.withFragment(fragment), code.bytesOnNode(length), limit);
      }
      sendFrames(bytes, length, progress);
      senders.values().forEach(ChunkSender::finish); // all nodes force at the same time
      forEach((fragment, sender) -> outcomes.put(fragment, result(fragment, sender)));
      return List.copyOf(outcomes.values());
    } finally {
      senders.values().forEach(sender -> sender.cancel("given up"));
    }
  }

  private void open(ChunkKey key, int length, Duration limit) {
    try {
      ChunkSender sender =
          ChunkSender.open(client.channels(), nodes.get(key.fragment() - 1), limit);
      senders.put(key.fragment(), sender);
      sender.send(WriteHeader.newBuilder().setId(key.toProto()).setLength(length).build());
    } catch (StoreException e) {
      fail(key.fragment(), e);
    }
  }

  private void sendFrames(byte[] bytes, int length, IntConsumer progress)
      throws InterruptedException {
    int fragmentBytes = code.bytesOnNode(length);
    int step =
        senders.values().stream()
            .mapToInt(ChunkSender::frameBytes)
            .min()
            .orElse(ChunkSender.FRAME_BYTES);
    // gRPC may keep the bytes of a frame, but a data connection copies them at once.
    boolean reuse = step == ChunkSender.DATA_CONNECTION_FRAME_BYTES;
    byte[] scratch = ChunkBuffers.take((code.parity() + 1) * Math.min(step, fragmentBytes));
    ErasureCoder coder = ErasureCoder.encoder(code);
    for (int at = 0; at < fragmentBytes && !senders.isEmpty(); at += step) {
      int offset = at;
      int size = Math.min(step, fragmentBytes - at);
      List<ByteBuffer> frames =
          frames(bytes, length, at, size, reuse ? scratch : new byte[scratch.length]);
      coder.compute(frames.subList(0, code.data()), frames.subList(code.data(), frames.size()));
      forEach((fragment, sender) -> {
        if (sender.awaitReady(timeout)) {
          sender.send(
              offset, frames.get(fragment - 1), Crc32c.of(frames.get(fragment - 1)), timeout);
        }
      });
      progress.accept(
          (int) ((long) length * (at + size) / fragmentBytes - (long) length * at / fragmentBytes));
    }
    ChunkBuffers.release(scratch);
  }

  /** The same range of each fragment: the data, and room for the parities. */
  private List<ByteBuffer> frames(byte[] bytes, int length, int at, int size, byte[] scratch) {
    List<ByteBuffer> frames = new ArrayList<>();
    for (int i = 0; i < code.data(); i++) {
      int start = i * code.bytesOnNode(length) + at;
      int present = Math.max(0, Math.min(size, length - start));
      if (present == size) {
        frames.add(ByteBuffer.wrap(bytes, start, size));
      } else { // only the last data fragment has padding
        System.arraycopy(bytes, Math.min(start, length), scratch, 0, present);
        Arrays.fill(scratch, present, size, (byte) 0);
        frames.add(ByteBuffer.wrap(scratch, 0, size));
      }
    }
    for (int parity = 1; parity <= code.parity(); parity++) {
      frames.add(ByteBuffer.wrap(scratch, parity * size, size));
    }
    return frames;
  }

  private ReplicaOutcome result(int fragment, ChunkSender sender) throws InterruptedException {
    if (resultOverdue && !sender.isOver()) {
      throw new DefiniteFailure(
          Failure.Code.TIMEOUT, "no progress for " + timeout.toMillis() + " ms");
    }
    WriteResult result;
    try {
      result = sender.result(timeout);
    } catch (StoreException e) {
      resultOverdue |= e.code() == Failure.Code.TIMEOUT && !client.channels().hasHoldRules();
      throw e;
    }
    NodeId node = nodes.get(fragment - 1);
    client.latencies().record(node, Waited.For.WRITE, sender.waitedMicros());
    return result.getReplicasCount() == 1
        ? result.getReplicas(0)
        : problem(node, "did not confirm the write");
  }

  private interface Step {
    void run(int fragment, ChunkSender sender) throws InterruptedException;
  }

  private void forEach(Step step) throws InterruptedException {
    for (var entry : new TreeMap<>(senders).entrySet()) {
      try {
        step.run(entry.getKey(), entry.getValue());
      } catch (StoreException e) {
        fail(entry.getKey(), e);
      }
    }
  }

  private void fail(int fragment, StoreException e) {
    NodeId node = nodes.get(fragment - 1);
    ChunkSender sender = senders.remove(fragment);
    if (sender != null) {
      sender.cancel("given up");
    }
    if (e.code() == Failure.Code.TIMEOUT) {
      client
          .latencies()
          .record(node, Waited.For.WRITE, TimeUnit.NANOSECONDS.toMicros(timeout.toNanos()));
    }
    outcomes.put(fragment, problem(node, String.valueOf(e.getMessage())));
  }

  private static ReplicaOutcome problem(NodeId node, String problem) {
    return ReplicaOutcome.newBuilder().setNode(node.name()).setProblem(problem).build();
  }
}
