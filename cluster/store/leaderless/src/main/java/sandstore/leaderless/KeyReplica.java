// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import sandstore.proto.Dot;
import sandstore.proto.Failure;
import sandstore.proto.GetValueRequest;
import sandstore.proto.KeyVersions;
import sandstore.proto.ListKeysRequest;
import sandstore.proto.PutValueRequest;
import sandstore.proto.QuorumSettings;
import sandstore.proto.ReplicaAnswer;
import sandstore.proto.ReplicaCall;
import sandstore.proto.ValueVersion;
import sandstore.proto.VersionsStored;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/**
 * The rules by which one node changes its keys, and answers the calls that need no other node.
 *
 * <p><b>Late messages.</b> After a tombstone is purged, an old copy of the value must not arrive.
 * So each message says when its versions were read, and the node refuses those from before its
 * <i>horizon</i>: its start, or the cutoff of the last purge that it has agreed to.
 */
final class KeyReplica {
  final NodeId self;
  final HashRing ring;
  final ReplicaHost host;
  final Siblings siblings;
  final LocalKeys keys;
  final ValueTransfers transfers;
  private final String actor;
  private long horizonNanos;
  private long forgottenCounter;
  private long calls;

  KeyReplica(NodeId self, ReplicaHost host, ReplicaStart start) {
    this.self = self;
    this.host = host;
    ring = new HashRing(host.settings());
    siblings = new Siblings(host.settings().getConflicts());
    keys = new LocalKeys(self, ring, host, start);
    transfers = new ValueTransfers(this);
    actor = start.actor();
    horizonNanos = host.nanos();
  }

  /** A number that no earlier caller in this process got. */
  long nextNumber() {
    return ++calls;
  }

  /** A call whose versions are read now. */
  ReplicaCall.Builder newCall(ReplicaCall.Kind kind) {
    return ReplicaCall.newBuilder().setKind(kind).setFrom(self.name()).setReadNanos(host.nanos());
  }

  /** Calls a node. This node answers itself without a message. */
  void call(NodeId node, ReplicaCall call, Consumer<ReplicaAnswer> then) {
    if (node.equals(self)) {
      answer(call, then);
    } else {
      host.call(node, call, then);
    }
  }

  /**
   * Creates and saves a version. A node that stands in forgets the key after the handoff, so each
   * of its writes has an actor of its own.
   *
   * @param hintFor the replica for which this node stands in; empty if it is one itself
   * @throws DefiniteFailure if it does not fit
   */
  ValueVersion create(PutValueRequest request, String hintFor) {
    KeyVersions before = keys.summary(request.getKey(), hintFor);
    if (before.getVersionsCount() == 0 && keys.size() >= ValueLimits.KEYS) {
      throw new DefiniteFailure(
          Failure.Code.NO_SPACE, self + " has " + ValueLimits.KEYS + " keys, which is its limit");
    }
    String by = hintFor.isEmpty() ? actor : nextNumber() + "@" + actor;
    var seen = VersionVector.of(Iterables.concat(before.getVectorList(), request.getContextList()));
    long counter = Math.max(forgottenCounter, seen.counter(by)) + 1;
    if (siblings.rule() == QuorumSettings.Conflicts.LWW) {
      forgottenCounter = counter; // no vector remembers it
    }
    Dot dot = Dot.newBuilder().setActor(by).setCounter(counter).build();
    ValueVersion created = Siblings.create(request, dot, host.wallMillis());
    KeyVersions after = siblings.write(before, request.getContextList(), created);
    VersionVector known = VersionVector.of(before.getVectorList());
    ValueLimits.requireWritable(
        after, !hintFor.isEmpty() || seen.counters().size() > known.counters().size());
    requireDiskSpace(before, after);
    save(after, VersionsStored.newBuilder().setCreated(Siblings.summary(created)));
    return created;
  }

  private void requireDiskSpace(KeyVersions before, KeyVersions after) {
    boolean shrinks = Siblings.bytes(after) < Siblings.bytes(before);
    long bytes = Siblings.summary(after).getSerializedSize() + Siblings.bytes(after);
    if (!host.hasRoom(bytes, shrinks)) {
      throw new DefiniteFailure(Failure.Code.NO_SPACE, "the disk of " + self + " is full");
    }
  }

  /** The disk is read only if the state lacks values. */
  private void save(KeyVersions state, VersionsStored.Builder event) {
    keys.save(
        PartialStates.missing(state).isEmpty()
            ? state
            : PartialStates.fill(state, keys.load(state.getKey(), state.getHintFor())),
        event);
  }

  /**
   * Merges the state of another node into this one's, unless a value is absent from both. No limit
   * of a key applies.
   *
   * @return the dots of the values that must be fetched first; empty if the node has the state now
   * @throws DefiniteFailure if it is too old, or the disk is full
   */
  List<Dot> merge(IncomingState incoming) {
    KeyVersions state = incoming.state();
    KeyVersions known = keys.summary(state.getKey(), state.getHintFor());
    KeyVersions after = siblings.merge(state, known);
    if (Siblings.hash(after) == Siblings.hash(known)) {
      return List.of();
    }
    if (incoming.readNanos() < horizonNanos) {
      throw new DefiniteFailure(
          Failure.Code.STALE_FENCE, "the message is older than a start or a purge of " + self);
    }
    requireDiskSpace(known, after);
    Set<Dot> own = Siblings.dots(known);
    List<Dot> missing =
        PartialStates.missing(after).stream().filter(dot -> !own.contains(dot)).toList();
    if (missing.isEmpty()) {
      save(after, VersionsStored.newBuilder().setCause(incoming.cause()).setFrom(incoming.from()));
    }
    return missing;
  }

  /** Deletes a tombstone. A later write of the key must not repeat a counter. */
  void purge(String key, VersionsStored.Cause cause) {
    KeyVersions tombstone = keys.summary(key, "");
    forgottenCounter =
        Math.max(forgottenCounter, VersionVector.of(tombstone.getVectorList()).counter(actor));
    keys.remove(tombstone, cause);
  }

  /** Answers a call of any kind but a forwarded put. */
  void answer(ReplicaCall call, Consumer<ReplicaAnswer> then) {
    switch (call.getKind()) {
      case STORE_VERSIONS -> store(call, VersionsStored.Cause.REPLICATION, then);
      case READ_REPAIR -> store(call, VersionsStored.Cause.READ_REPAIR, then);
      default -> then.accept(answerAtOnce(call));
    }
  }

  private ReplicaAnswer answerAtOnce(ReplicaCall call) {
    ReplicaAnswer.Builder answer = ReplicaAnswer.newBuilder();
    NodeId from = new NodeId(call.getFrom());
    try {
      switch (call.getKind()) {
        case FETCH_VERSIONS -> fetch(call, answer);
        case FETCH_VALUES -> fetchValues(call.getGet(), answer);
        case HAND_OFF -> acceptHints(call, answer);
        case SCAN_KEYS -> scan(call.getList(), answer);
        case TREE_ROOT -> answer.addHashes(keys.tree(from).root());
        case COMPARE_TREES ->
            answer.addAllHashes(keys.tree(from).children(call.getLevel(), call.getBranchesList()));
        case COMPARE_KEYS ->
            keys.inLeaves(from, call.getBranchesList())
                .forEach(key -> answer.addKeys(key).addHashes(keys.hash(key)));
        case SYNC_KEYS -> sync(call, answer);
        case CHECK_TOMBSTONES -> agreeToPurge(call, answer);
        case PURGE_TOMBSTONES ->
            call.getStatesList().stream()
                .filter(state -> isSettled(state, call.getCutoffNanos()))
                .forEach(state -> purge(state.getKey(), VersionsStored.Cause.PURGED));
        case STORE_VERSIONS, READ_REPAIR, FORWARD_PUT, UNRECOGNIZED ->
            throw new DefiniteFailure(Failure.Code.UNSUPPORTED, "a replica has no such call");
      }
      return answer.build();
    } catch (DefiniteFailure e) {
      return ReplicaAnswer.newBuilder().setFailure(e.failure()).build();
    }
  }

  private static void refuseIfBehind(boolean behind) {
    if (behind) {
      throw new DefiniteFailure(
          Failure.Code.UNREACHABLE, "it was wiped, and has not yet fetched its keys again");
    }
  }

  /** The versions with which this node answers a read: its own, or its hints if it stands in. */
  KeyVersions read(GetValueRequest request) {
    KeyVersions all = KeyVersions.newBuilder().setKey(request.getKey()).build();
    for (KeyVersions state : keys.all(request.getKey())) {
      if (state.getHintFor().isEmpty() || !ring.replicas(state.getKey()).contains(self)) {
        all =
            siblings.merge(
                all, request.getSummary() ? state : keys.load(state.getKey(), state.getHintFor()));
      }
    }
    return request.getSummary() ? all : PartialStates.trim(all, request.getWantedList());
  }

  private void fetch(ReplicaCall call, ReplicaAnswer.Builder answer) {
    String key = call.getGet().getKey();
    refuseIfBehind(keys.catchUp().lacks(key, ring.replicas(key)));
    if (call.getKnownHash() != 0 && call.getKnownHash() == keys.hash(key)) {
      answer.setKnown(true);
    } else {
      answer.addStates(read(call.getGet()));
    }
  }

  /** A dot names one value, so a hint serves as well as the node's own versions. */
  private void fetchValues(GetValueRequest request, ReplicaAnswer.Builder answer) {
    Set<Dot> wanted = Set.copyOf(request.getWantedList());
    keys.all(request.getKey()).stream()
        .filter(summary -> Siblings.dots(summary).stream().anyMatch(wanted::contains))
        .findFirst()
        .map(summary -> keys.load(summary.getKey(), summary.getHintFor()))
        .map(state -> PartialStates.select(state, wanted, ValueLimits.VALUE_BYTES))
        .ifPresent(answer::addStates);
  }

  private void store(ReplicaCall call, VersionsStored.Cause cause, Consumer<ReplicaAnswer> then) {
    transfers.merge(IncomingState.of(call.getStates(0), call, cause), call.getSourcesList(), then);
  }

  private void acceptHints(ReplicaCall call, ReplicaAnswer.Builder answer) {
    for (KeyVersions hint : call.getStatesList()) {
      var outcome = transfers.merge(IncomingState.of(hint, call, VersionsStored.Cause.HANDOFF));
      if (outcome == ValueTransfers.Outcome.STORED) {
        answer.addKeys(hint.getKey());
      }
    }
  }

  private void scan(ListKeysRequest request, ReplicaAnswer.Builder answer) {
    refuseIfBehind(keys.catchUp().lacksBelow(request.getPrefix()));
    List<KeyVersions> page =
        ValueLimits.batch(
            keys.scan(request.getPrefix(), request.getAfter()).limit(request.getLimit()));
    answer.addAllStates(page);
    answer.setMore(
        !page.isEmpty()
            && keys.scan(request.getPrefix(), page.getLast().getKey()).findAny().isPresent());
  }

  /** Merges the caller's states, and returns those of which this node has more. */
  private void sync(ReplicaCall call, ReplicaAnswer.Builder answer) {
    for (KeyVersions theirs : call.getStatesList()) {
      var _ = transfers.merge(IncomingState.of(theirs, call, VersionsStored.Cause.ANTI_ENTROPY));
    }
    List<KeyVersions> own =
        ValueLimits.batch(
            call.getStatesList().stream()
                .map(theirs ->
                    keys.hash(theirs.getKey()) == Siblings.hash(theirs)
                        ? KeyVersions.getDefaultInstance()
                        : keys.loadForBatch(theirs.getKey(), "")));
    answer.setHandled(own.size());
    own.stream().filter(state -> state.getVersionsCount() > 0).forEach(answer::addStates);
  }

  private boolean isSettled(KeyVersions tombstone, long cutoffNanos) {
    return keys.hash(tombstone.getKey()) == Siblings.hash(tombstone)
        && keys.isOlder(tombstone.getKey(), cutoffNanos);
  }

  /** Agrees if this node has had no other version of the key since the cutoff. */
  private void agreeToPurge(ReplicaCall call, ReplicaAnswer.Builder answer) {
    long cutoff = call.getCutoffNanos();
    for (KeyVersions tombstone : call.getStatesList()) {
      String key = tombstone.getKey();
      if (!keys.hadHintSince(key, cutoff)
          && (!ring.replicas(key).contains(self) || isSettled(tombstone, cutoff))) {
        answer.addKeys(key);
        horizonNanos = Math.max(horizonNanos, cutoff);
      }
    }
  }
}
