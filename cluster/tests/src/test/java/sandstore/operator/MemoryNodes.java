// SPDX-License-Identifier: Apache-2.0
package sandstore.operator;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.repair.RepairPeers;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;
import sandstore.proto.DropRequest;
import sandstore.proto.DropResponse;
import sandstore.proto.Failure;
import sandstore.proto.FetchRequest;
import sandstore.proto.FetchResponse;
import sandstore.proto.ReportRequest;
import sandstore.proto.StatChunksRequest;
import sandstore.proto.StatChunksResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.Redundancy;

/**
 * The nodes of the operator model: whether they run, and what their disks hold. All bytes are zero,
 * so a replica is only a key and a condition. A copy takes effect when the model lets it finish.
 */
final class MemoryNodes implements RepairPeers {
  private static final Map<Integer, Integer> CRC_OF_ZEROS = new ConcurrentHashMap<>();

  enum Condition {
    SOUND,
    /** Damaged, and not read since. */
    ROTTEN,
    QUARANTINED
  }

  static final class Host {
    final SortedMap<ChunkKey, Condition> disk = new TreeMap<>();
    boolean alive = true;
    boolean full;
    boolean wiped;
    boolean quarantined;
    boolean fsyncFailed;

    /** Reads a replica whole, and returns whether it is sound. */
    boolean read(ChunkKey key) {
      disk.replace(key, Condition.ROTTEN, Condition.QUARANTINED);
      return disk.get(key) == Condition.SOUND;
    }

    boolean refusesChunks() {
      return quarantined || fsyncFailed;
    }

    boolean has(ChunkKey key) {
      return disk.getOrDefault(key, Condition.QUARANTINED) != Condition.QUARANTINED;
    }
  }

  final SortedMap<NodeId, Host> hosts = new TreeMap<>();

  /** The size of one copy or fragment of each chunk that was ever uploaded. */
  final Map<ChunkKey, Integer> replicaBytes = new HashMap<>();

  private final Executor later;
  private final MemoryJournal journal;
  private final Supplier<SiteMap> sites;

  MemoryNodes(MemoryJournal journal, Supplier<SiteMap> sites, Executor later) {
    this.later = later;
    this.journal = journal;
    this.sites = sites;
  }

  static int crcOfZeros(int length) {
    return CRC_OF_ZEROS.computeIfAbsent(length, n -> Crc32c.of(new byte[n], 0, n));
  }

  boolean isAlive(NodeId node) {
    return hosts.containsKey(node) && hosts.get(node).alive;
  }

  /** Whether the node votes and reports. */
  boolean takesPart(NodeId node) {
    return isAlive(node) && !hosts.get(node).quarantined;
  }

  /** Compares a disk with the namespace, and deletes what no file has. */
  ReportRequest report(NodeId node) {
    Host host = hosts.get(node);
    Namespace namespace = journal.namespace();
    ReportRequest.Builder report = ReportRequest.newBuilder().setNode(node.name());
    host.disk.keySet().removeIf(key -> namespace.chunk(key.toProto()) == null);
    namespace.forEachChunk(chunk -> {
      if (chunk.replicas().contains(node) && !host.has(chunk.keyOn(node))) {
        report.addFaulty(chunk.keyOn(node).toProto());
      }
    });
    host.disk.keySet().stream()
        .filter(key -> host.has(key) && !namespace.chunk(key.toProto()).lists(node, key))
        .forEach(key -> report.addUnlisted(key.toProto()));
    return report.build();
  }

  @Override
  public CompletableFuture<FetchResponse> fetch(
      NodeId node, long limitMillis, FetchRequest request) {
    return CompletableFuture.supplyAsync(
        () -> request.getBatchCount() > 0 ? fetchBatch(node, request) : fetch(node, request),
        later);
  }

  /** The model has few chunks, and must use both kinds of calls. */
  @Override
  public int minChunksForBatches() {
    return 3;
  }

  private FetchResponse fetchBatch(NodeId node, FetchRequest request) {
    FetchResponse.Builder response = FetchResponse.newBuilder();
    for (FetchRequest one : request.getBatchList()) {
      try {
        var unused = fetch(node, one.toBuilder().clearFrom().addFrom(one.getFrom(0)).build());
        response.addStored(one.getChunk().getId());
      } catch (DefiniteFailure e) {
        if (e.code() != Failure.Code.INSUFFICIENT_REPLICAS) {
          throw e;
        }
      }
    }
    return response.build();
  }

  private FetchResponse fetch(NodeId node, FetchRequest request) {
    ChunkRef chunk = request.getChunk();
    ChunkKey key = ChunkKey.of(chunk.getId()).withFragment(request.getFragment());
    if (!isAlive(node)) {
      throw new DefiniteFailure(Failure.Code.UNREACHABLE, node + " is down");
    }
    Host target = hosts.get(node);
    if (!target.read(key)) {
      if (target.refusesChunks()) {
        throw new DefiniteFailure(Failure.Code.DISK_FAILED, node + " refuses chunks");
      }
      if (target.full) {
        throw new DefiniteFailure(Failure.Code.NO_SPACE, node + " is full");
      }
      Set<ChunkKey> found = new HashSet<>();
      int needed = Redundancy.of(chunk).needed();
      for (String name : request.getFromList()) {
        ChunkKey held = ChunkKey.of(ChunkRefs.idOn(chunk, name));
        if (found.size() < needed
            && isAlive(new NodeId(name))
            && hosts.get(new NodeId(name)).read(held)) {
          found.add(held);
        }
      }
      if (found.size() < needed && !found.contains(key)) {
        throw new DefiniteFailure(Failure.Code.INSUFFICIENT_REPLICAS, "too few sources of " + key);
      }
      target.disk.put(key, Condition.SOUND);
    }
    return FetchResponse.getDefaultInstance();
  }

  @Override
  public CompletableFuture<DropResponse> drop(NodeId node, long limitMillis, DropRequest request) {
    if (!isAlive(node)) {
      return CompletableFuture.failedFuture(
          new DefiniteFailure(Failure.Code.UNREACHABLE, node + " is down"));
    }
    for (ChunkId id : request.getIdsList()) {
      PlacedChunk chunk = journal.namespace().chunk(id);
      if (chunk != null && !chunk.lists(node, ChunkKey.of(id))) {
        hosts.get(node).disk.remove(ChunkKey.of(id));
      }
    }
    return CompletableFuture.completedFuture(DropResponse.getDefaultInstance());
  }

  @Override
  public CompletableFuture<StatChunksResponse> stat(
      NodeId node, long limitMillis, StatChunksRequest request) {
    if (!isAlive(node)) {
      return CompletableFuture.failedFuture(
          new DefiniteFailure(Failure.Code.UNREACHABLE, node + " is down"));
    }
    Host host = hosts.get(node);
    StatChunksResponse.Builder answer = StatChunksResponse.newBuilder();
    for (ChunkId id : request.getIdsList()) {
      ChunkKey key = ChunkKey.of(id);
      ChunkState.Builder state = answer.addStatesBuilder().setId(id);
      if (request.getVerify() ? host.read(key) : host.has(key)) {
        int length = replicaBytes.get(key.whole());
        state
            .setCondition(ChunkState.Condition.STORED)
            .setLength(length)
            .setCrc32C(crcOfZeros(length));
      } else {
        state.setCondition(ChunkState.Condition.MISSING);
      }
    }
    return CompletableFuture.completedFuture(answer.build());
  }

  @Override
  public SiteMap sites() {
    return sites.get();
  }
}
