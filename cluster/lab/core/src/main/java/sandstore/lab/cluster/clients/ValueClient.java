// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.clients;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.client.Content;
import sandstore.client.Listener;
import sandstore.leaderless.HashRing;
import sandstore.leaderless.PartialStates;
import sandstore.leaderless.Siblings;
import sandstore.leaderless.ValueLimits;
import sandstore.leaderless.VersionText;
import sandstore.proto.Dot;
import sandstore.proto.Failure;
import sandstore.proto.GetValueRequest;
import sandstore.proto.KeyVersions;
import sandstore.proto.ListKeysRequest;
import sandstore.proto.ListKeysResponse;
import sandstore.proto.PutValueRequest;
import sandstore.proto.QuorumCounted;
import sandstore.proto.QuorumSettings;
import sandstore.proto.ValueServiceGrpc;
import sandstore.proto.ValueVersion;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.error.Failures;
import sandstore.wire.settings.Timing;

/**
 * The blocking client of a leaderless cluster. It knows the ring, so it usually asks a replica of
 * the key. It never chooses between siblings, and never replaces one that its user has not seen.
 * Thread-safe.
 */
public final class ValueClient {
  private static final int MAX_REMEMBERED_READS = 10_000;

  /** A read gives up after so many parts that have not reduced the number of absent values. */
  private static final int MAX_FRUITLESS_PARTS = 10;

  /**
   * An acknowledged write.
   *
   * @param replaced the versions that its context covers
   */
  public record Written(QuorumCounted counted, List<ValueVersion> replaced) {}

  private record Reader(String session, String key) {}

  private final Channels channels;
  private final Supplier<QuorumSettings> settings;
  private final Supplier<HashRing> ring;
  private final Coordinators coordinators;
  private final Listener listener;
  private final AtomicLong operations = new AtomicLong();
  private final Cache<Reader, KeyVersions> lastRead =
      CacheBuilder.newBuilder().maximumSize(MAX_REMEMBERED_READS).build();

  ValueClient(
      Channels channels, Supplier<QuorumSettings> settings, Timing timing, Listener listener) {
    this.channels = channels;
    this.settings = settings;
    this.listener = listener;
    ring = Suppliers.memoize(() -> new HashRing(settings.get()));
    coordinators = new Coordinators(channels, timing);
  }

  /**
   * Reads all siblings of a key.
   *
   * @param summary true leaves out the values and the read repair
   * @throws DefiniteFailure with NOT_FOUND if no sibling is a value
   */
  public QuorumCounted get(String key, boolean summary, ValueCall call)
      throws InterruptedException {
    return record(
        summary ? "stat" : "get",
        key,
        content(List.of()),
        () -> {
          QuorumCounted read = read(key, call.reads(), summary, call);
          lastRead.put(new Reader(call.session(), key), Siblings.summary(read.getResult()));
          requireValue(read);
          return read;
        },
        read -> content(read.getResult().getVersionsList()));
  }

  private QuorumCounted read(String key, int reads, boolean summary, ValueCall call)
      throws InterruptedException {
    ValueLimits.requireKey(key);
    var request =
        GetValueRequest.newBuilder()
            .setKey(key)
            .setReads(reads)
            .setSummary(summary)
            .setPartial(true)
            .build();
    QuorumCounted first = ask(request, call);
    return summary ? first : withAllValues(first, request, call);
  }

  private QuorumCounted ask(GetValueRequest request, ValueCall call) throws InterruptedException {
    return coordinators.ask(
        order(request.getKey(), call),
        ValueServiceGrpc.getGetValueMethod(),
        () -> request,
        call.timeout());
  }

  /**
   * Reads again until it has the values that did not fit into the first reply. Each part is a whole
   * quorum read, and the last one decides which versions the key has.
   */
  private QuorumCounted withAllValues(QuorumCounted first, GetValueRequest request, ValueCall call)
      throws InterruptedException {
    QuorumCounted read = first;
    List<Dot> missing = PartialStates.missing(read.getResult());
    for (int fruitless = 0; !missing.isEmpty(); ) {
      if (fruitless == MAX_FRUITLESS_PARTS) {
        throw new DefiniteFailure(
            Failure.Code.VERSION_GONE, "its siblings kept changing during the read; try again");
      }
      QuorumCounted part = ask(request.toBuilder().addAllWanted(missing).build(), call);
      Set<String> repaired = new LinkedHashSet<>(read.getRepairedList());
      repaired.addAll(part.getRepairedList());
      read =
          part.toBuilder()
              .setResult(PartialStates.fill(part.getResult(), read.getResult()))
              .clearRepaired()
              .addAllRepaired(repaired)
              .build();
      int before = missing.size();
      missing = PartialStates.missing(read.getResult());
      fruitless += missing.size() < before ? 0 : 1;
    }
    return read;
  }

  private static void requireValue(QuorumCounted read) {
    if (Siblings.isDeleted(read.getResult())) {
      String why = read.getResult().getVersionsCount() == 0 ? " does not exist" : " was deleted";
      throw new DefiniteFailure(Failure.Code.NOT_FOUND, read.getKey() + why);
    }
  }

  private List<NodeId> order(String key, ValueCall call) {
    return call.via()
        .map(List::of)
        .orElseGet(() -> coordinators.prefer(ring.get().preferenceList(key)));
  }

  /** Writes a value. If it misses W, the outcome is unknown. */
  public Written put(String key, ByteString value, ValueCall call) throws InterruptedException {
    Content content = content(List.of(Siblings.describe(value).build()));
    var request = PutValueRequest.newBuilder().setKey(key).setValue(value);
    return record("put", key, content, () -> write(request, call), _ -> content);
  }

  /** Writes a tombstone. */
  public Written remove(String key, ValueCall call) throws InterruptedException {
    var request = PutValueRequest.newBuilder().setKey(key).setDelete(true);
    return record(
        "rm", key, content(List.of()), () -> write(request, call), _ -> content(List.of()));
  }

  /** Last-write-wins needs no context, so there only a delete reads first. */
  private Written write(PutValueRequest.Builder request, ValueCall call)
      throws InterruptedException {
    String key = request.getKey();
    ValueLimits.requireKey(key);
    QuorumSettings now = settings.get();
    KeyVersions context =
        Objects.requireNonNullElse(
            lastRead.getIfPresent(new Reader(call.session(), key)),
            KeyVersions.getDefaultInstance());
    List<NodeId> nodes = order(key, call);
    if (now.getConflicts() == QuorumSettings.Conflicts.LWW && !request.getDelete()) {
      context = KeyVersions.getDefaultInstance();
    } else if (call.session().isEmpty()) {
      int writes = call.writes() == 0 ? now.getWrites() : call.writes();
      int reads = call.reads() == 0 ? Math.min(now.getReads(), writes) : call.reads();
      QuorumCounted read = read(key, reads, true, call);
      requireReplaceable(read, context, request.getDelete());
      context = read.getResult();
      nodes =
          Stream.concat(Stream.of(new NodeId(read.getCoordinator())), nodes.stream())
              .distinct()
              .toList();
    }
    request.addAllContext(context.getVectorList()).setWrites(call.writes());
    Supplier<PutValueRequest> attempt =
        () ->
            request
                .setId(ThreadLocalRandom.current().nextLong())
                .setSentNanos(channels.clock().nanos())
                .build();
    return new Written(
        coordinators.ask(nodes, ValueServiceGrpc.getPutValueMethod(), attempt, call.timeout()),
        context.getVersionsList());
  }

  private static void requireReplaceable(QuorumCounted read, KeyVersions seen, boolean deletes) {
    KeyVersions found = read.getResult();
    if (deletes) {
      requireValue(read);
    }
    if (Siblings.conflict(found) && !Siblings.dots(seen).containsAll(Siblings.dots(found))) {
      throw new DefiniteFailure(
          Failure.Code.ALREADY_EXISTS,
          "%s has %s siblings, and you have not read them all; cat shows them, and then you can replace them"
              .formatted(read.getKey(), found.getVersionsCount()));
    }
  }

  /** One page of the keys that begin with the prefix. */
  public ListKeysResponse list(String prefix, String after, int limit, ValueCall call)
      throws InterruptedException {
    var request =
        ListKeysRequest.newBuilder()
            .setPrefix(prefix)
            .setAfter(after)
            .setLimit(limit)
            .setReads(call.reads())
            .build();
    ListKeysResponse page = ListKeysResponse.getDefaultInstance();
    List<NodeId> nodes = order(prefix, call);
    // A coordinator that is cut off answers too, so a node that it missed gets a second try.
    for (int tries = call.via().isPresent() ? 1 : 2; tries > 0 && !nodes.isEmpty(); tries--) {
      try {
        var answer =
            coordinators.ask(
                nodes, ValueServiceGrpc.getListKeysMethod(), () -> request, call.timeout());
        page =
            page.getSilentCount() == 0 || answer.getSilentCount() < page.getSilentCount()
                ? answer
                : page;
      } catch (DefiniteFailure e) {
        if (page.getSilentCount() == 0) {
          throw e;
        }
      }
      nodes = page.getSilentList().stream().map(NodeId::new).toList();
    }
    return page;
  }

  /** Deletes all keys with this prefix, with all their siblings. For the lab's own load. */
  public void removeAll(String prefix, ValueCall call) throws InterruptedException {
    String after = "";
    do {
      ListKeysResponse page = list(prefix, after, ValueLimits.BATCH_KEYS, call);
      List<Callable<Written>> removals = new ArrayList<>();
      for (KeyVersions found : page.getKeysList()) {
        lastRead.put(new Reader(prefix, found.getKey()), found);
        removals.add(() -> remove(found.getKey(), call.in(prefix)));
      }
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        for (Future<Written> removal : threads.invokeAll(removals)) {
          if (removal.state() == Future.State.FAILED) {
            throw Failures.fromStatus(removal.exceptionNow(), true);
          }
        }
      }
      after = page.getLast();
    } while (!after.isEmpty());
  }

  private interface Body<R> {
    R run() throws InterruptedException;
  }

  private <R> R record(
      String kind, String key, Content intended, Body<R> body, Function<R, Content> seen)
      throws InterruptedException {
    long id = operations.incrementAndGet();
    listener.invoked(id, kind, key);
    try {
      R result = body.run();
      listener.ok(id, kind, key, 0, seen.apply(result));
      return result;
    } catch (StoreException e) {
      listener.failed(id, kind, key, intended, e);
      String message = e.failure().getMessage();
      throw message.startsWith(key) ? e : e.withMessage(key + ": " + message);
    } catch (InterruptedException e) {
      var cancelled =
          new DefiniteFailure(Failure.Code.CANCELLED, "cancelled before anything happened", e);
      listener.failed(id, kind, key, intended, cancelled);
      throw e;
    }
  }

  /** For a history, several siblings are one content that no client has written. */
  public static Content content(List<ValueVersion> versions) {
    List<ValueVersion> different =
        List.copyOf(
            versions.stream()
                .collect(
                    Collectors.toMap(VersionText::sha256, v -> v, (one, _) -> one, TreeMap::new))
                .values());
    if (different.isEmpty()) {
      return new Content("", 0, "", false);
    }
    String hashes = different.stream().map(VersionText::sha256).collect(Collectors.joining());
    HashCode all = Hashing.sha256().hashUnencodedChars(hashes);
    boolean named = different.stream().noneMatch(v -> v.getShown().isEmpty() && !v.getDeleted());
    String shown =
        different.stream()
            .map(v -> v.getDeleted() ? "(deleted)" : v.getShown())
            .collect(Collectors.joining("|"));
    return new Content(
        different.size() == 1 ? hashes : all.toString(),
        all.asLong() >>> 1,
        named ? shown : "",
        false);
  }
}
