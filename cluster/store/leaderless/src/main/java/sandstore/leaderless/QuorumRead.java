// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import sandstore.proto.Failure;
import sandstore.proto.GetValueRequest;
import sandstore.proto.KeyVersions;
import sandstore.proto.QuorumAnswer;
import sandstore.proto.QuorumCounted;
import sandstore.proto.QuorumSettings;
import sandstore.proto.ReplicaAnswer;
import sandstore.proto.ReplicaCall;
import sandstore.proto.ValueVersion;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/**
 * One read at its coordinator: it merges the first R answers. Read repair then sends the result to
 * each replica that had less. If it is blocking, the client waits for that, so that no later read
 * returns an older value.
 *
 * <p>If the siblings exceed a message, the reply has all versions but only some values. The client
 * then reads again for the others.
 */
final class QuorumRead extends QuorumCall {
  private static final int SHOWN_VERSIONS = 3;

  private final ReplicaCall fetch;
  private final KeyVersions own;

  /** The hash of what each replica that has answered is known to have. */
  private final Map<NodeId, Long> hashes = new LinkedHashMap<>();

  /** The nodes that have answered. Together, they have the values of the result. */
  private final List<String> sources = new ArrayList<>();

  private KeyVersions merged;
  private int repairs;

  QuorumRead(
      KeyReplica local, GetValueRequest request, int needed, Consumer<ReplicaAnswer> client) {
    super(local, request.getKey(), needed, client);
    counted.setSummary(request.getSummary());
    own = local.read(request);
    merged = KeyVersions.newBuilder().setKey(request.getKey()).build();
    fetch =
        local
            .newCall(ReplicaCall.Kind.FETCH_VERSIONS)
            .setGet(request)
            .setKnownHash(Siblings.hash(own))
            .build();
  }

  @Override
  ReplicaCall request(NodeId node, NodeId replica) {
    return fetch;
  }

  @Override
  void accept(NodeId node, ReplicaAnswer answer, QuorumAnswer.Builder shown) {
    KeyVersions theirs = answer.getKnown() ? own : answer.getStates(0);
    merged = PartialStates.fill(local.siblings.merge(merged, theirs), theirs);
    sources.add(node.name());
    if (shown.getReplica().equals(node.name())) {
      hashes.put(node, Siblings.hash(theirs));
    }
    show(Siblings.summary(theirs), shown);
    if (counted.getOutcome() == QuorumCounted.Outcome.WAITING) {
      counted.setResult(Siblings.summary(merged));
    }
  }

  /** The answers of all replicas must fit into the reply, beside the result. */
  private static void show(KeyVersions summary, QuorumAnswer.Builder shown) {
    if (summary.getSerializedSize() <= ValueLimits.ANSWER_BYTES) {
      shown.setVersions(summary);
      return;
    }
    List<ValueVersion> first = summary.getVersionsList().stream().limit(SHOWN_VERSIONS).toList();
    shown
        .setVersions(KeyVersions.newBuilder().setKey(summary.getKey()).addAllVersions(first))
        .setOmitted(summary.getVersionsCount() - first.size());
  }

  @Override
  void decided(boolean enough) {
    GetValueRequest request = fetch.getGet();
    KeyVersions result = PartialStates.trim(merged, request.getWantedList());
    if (!enough) {
      fail(new DefiniteFailure(Failure.Code.INSUFFICIENT_REPLICAS, shortage("answered")));
    } else if (!request.getSummary()
        && !request.getPartial()
        && !PartialStates.missing(result).isEmpty()) {
      fail(
          new DefiniteFailure(
              Failure.Code.BAD_REQUEST,
              "its siblings exceed one reply; set partial, and ask for the absent values"));
    } else if (settings.getReadRepair() == QuorumSettings.ReadRepair.BLOCKING
        && !stale().isEmpty()) {
      repairs = stale().size();
      stale().forEach(node -> repair(node, answer -> repaired(node, answer, result)));
    } else {
      succeed(result);
      repairInBackground();
    }
  }

  /** A replica with a full disk must not stop reads, so only silence fails the read. */
  private void repaired(NodeId node, ReplicaAnswer answer, KeyVersions result) {
    Failure failure = answer.getFailure();
    if (!answer.hasFailure()) {
      counted.addRepaired(node.name());
    } else if (repairs > 0 && failure.getCode() != Failure.Code.NO_SPACE) {
      repairs = 0;
      String problem = "the read repair of " + node + " failed: " + failure.getMessage();
      fail(new DefiniteFailure(Failure.Code.INSUFFICIENT_REPLICAS, problem));
    }
    if (--repairs == 0) {
      succeed(result);
    }
  }

  /** The answers after the first R can show more differences. */
  @Override
  void ended() {
    repairInBackground();
  }

  private void repairInBackground() {
    if (settings.getReadRepair() != QuorumSettings.ReadRepair.OFF) {
      stale().forEach(node -> repair(node, _ -> {}));
    }
  }

  private List<NodeId> stale() {
    long newest = Siblings.hash(merged);
    return counted.getSummary()
        ? List.of()
        : List.copyOf(Maps.filterValues(hashes, hash -> hash != newest).keySet());
  }

  private void repair(NodeId node, Consumer<ReplicaAnswer> then) {
    hashes.put(node, Siblings.hash(merged));
    var call = local.newCall(ReplicaCall.Kind.READ_REPAIR).setReadNanos(fetch.getReadNanos());
    if (merged.getSerializedSize() <= ValueLimits.STATE_BYTES
        && PartialStates.missing(merged).isEmpty()) {
      call.addStates(merged);
    } else {
      call.addStates(Siblings.summary(merged)).addAllSources(sources);
    }
    local.call(node, call.build(), then);
  }
}
