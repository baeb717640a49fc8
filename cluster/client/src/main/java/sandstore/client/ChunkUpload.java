package sandstore.client;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import sandstore.proto.ChunkRef;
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

/**
 * Writes a chunk to its replicas. If too few nodes of the chain store it, the client gets a new
 * chain without the failed node, and sends the chunk again under a new attempt number. The minimum
 * number of replicas is enough, because repair adds the others.
 */
record ChunkUpload(
    ClientResources client, UploadPlan plan, String upload, CallContext call, TransferMeter meter) {
  private static final int MAX_ATTEMPTS = 5;
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

  /** The timeout of one attempt. It is long, because the idle timeout detects a stall earlier. */
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /**
   * @param bytes has the chunk from 0 to {@code length}; must not change during the call
   * @return the manifest entry, with the replicas that acknowledged
   * @throws StoreException definite: INSUFFICIENT_REPLICAS, NO_SPACE or TIMEOUT
   */
  ChunkRef store(int index, byte[] bytes, int length) throws InterruptedException {
    List<ReplicaOutcome> failed = new ArrayList<>();
    int minReplicas = 1;
    for (int attempt = 0; attempt < MAX_ATTEMPTS && !call.deadline().passed(); attempt++) {
      if (attempt > 0) {
        double jitter = 1 - ThreadLocalRandom.current().nextDouble() / 2;
        long millis = (long) ((FIRST_PAUSE.toMillis() << (attempt - 1)) * jitter);
        call.deadline().pause(Duration.ofMillis(millis));
      }
      ChunkKey key = new ChunkKey(upload, index, attempt);
      List<NodeId> chain = plan.chain(index);
      minReplicas = plan.minReplicas(index);
      Sent sent = new Sent();
      List<ReplicaOutcome> outcomes = send(key, chain, bytes, length, sent);
      List<String> stored =
          outcomes.stream().filter(ReplicaOutcome::getStored).map(ReplicaOutcome::getNode).toList();
      List<ReplicaOutcome> notStored = outcomes.stream().filter(o -> !o.getStored()).toList();
      if (!notStored.isEmpty()) {
        plan.avoid(notStored.get(0).getNode()); // later nodes may have failed because of this one
      }
      if (stored.size() >= minReplicas && sent.length == length) {
        call.trace().transferred(length, stored.stream().map(NodeId::new).toList());
        call.deadline().progressed();
        ChunkRef.Builder ref = ChunkRef.newBuilder().setId(key.toProto()).setLength(length);
        return ref.setCrc32C(sent.crc32c).addAllReplicas(stored).build();
      }
      plan.invalidate();
      meter.moved(-length, index, chain);
      failed.addAll(notStored);
      notStored.stream()
          .findFirst()
          .ifPresent(o -> call.trace().retried(o.getNode(), o.getProblem()));
    }
    throw failure(index, minReplicas, failed);
  }

  private DefiniteFailure failure(int index, int minReplicas, List<ReplicaOutcome> failed) {
    String problems =
        failed.stream()
            .map(o -> o.getNode() + ": " + o.getProblem())
            .distinct()
            .collect(Collectors.joining("; "));
    boolean late = call.deadline().passed();
    String nodes = minReplicas + (minReplicas == 1 ? " node" : " nodes");
    String within = late ? " within " + call.deadline().timeoutText() : "";
    String why = problems.isEmpty() ? "" : " (" + problems + ")";
    return new DefiniteFailure(
        late ? Failure.Code.TIMEOUT : code(failed),
        "chunk %s was not stored on %s%s%s; nothing is visible"
            .formatted(index + 1, nodes, within, why));
  }

  /** No space is the reason only if no node gave another. */
  private static Failure.Code code(List<ReplicaOutcome> failed) {
    boolean full =
        !failed.isEmpty() && failed.stream().allMatch(o -> o.getCode() == Failure.Code.NO_SPACE);
    return full ? Failure.Code.NO_SPACE : Failure.Code.INSUFFICIENT_REPLICAS;
  }

  /** The number of bytes sent, and their checksum. */
  private static final class Sent {
    private int length;
    private int crc32c;

    void add(int size, int crc) {
      length += size;
      crc32c = Crc32c.join(crc32c, crc, size);
    }
  }

  /** One attempt along one chain; a failed call is an outcome too. */
  private List<ReplicaOutcome> send(
      ChunkKey key, List<NodeId> chain, byte[] bytes, int length, Sent sent)
      throws InterruptedException {
    long began = System.nanoTime();
    try {
      WriteResult result = stream(key, chain, bytes, length, sent);
      meter.moved(length - sent.length, key.index(), chain);
      result.getReplicasList().forEach(client.latencies()::recordWrite);
      return result.getReplicasList();
    } catch (StoreException e) {
      if (e.code() == Failure.Code.TIMEOUT) {
        long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - began);
        client.latencies().record(chain.get(0), Waited.For.WRITE, micros);
      }
      meter.moved(length - sent.length, key.index(), chain);
      List<ReplicaOutcome> outcomes = new ArrayList<>();
      String problem = String.valueOf(e.getMessage());
      for (NodeId node : chain) {
        outcomes.add(ReplicaOutcome.newBuilder().setNode(node.name()).setProblem(problem).build());
        problem = "not reached through " + chain.get(0);
      }
      return outcomes;
    }
  }

  private WriteResult stream(ChunkKey key, List<NodeId> chain, byte[] bytes, int length, Sent sent)
      throws InterruptedException {
    Duration timeout = ChunkSender.idleTimeout(chain.size());
    List<String> next = chain.stream().skip(1).map(NodeId::name).toList();
    var header = WriteHeader.newBuilder().setId(key.toProto()).setLength(length).addAllNext(next);
    var to = ChunkSender.open(client.channels(), chain.get(0), call.deadline().remaining(LIMIT));
    try {
      to.send(header.build());
      for (int at = 0; at < length && to.awaitReady(timeout); at += to.frameBytes()) {
        int size = Math.min(to.frameBytes(), length - at);
        int crc = Crc32c.of(bytes, at, size);
        to.send(at, ByteBuffer.wrap(bytes, at, size), crc, timeout);
        sent.add(size, crc);
        meter.moved(size, key.index(), chain);
      }
      if (sent.length == length) {
        to.finish();
      }
      WriteResult result = to.result(timeout);
      client.latencies().record(chain.get(0), Waited.For.WRITE, to.waitedMicros());
      return result;
    } finally {
      to.cancel("given up");
    }
  }
}
