// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import java.util.function.Consumer;
import sandstore.proto.Failure;
import sandstore.proto.KeyVersions;
import sandstore.proto.PutValueRequest;
import sandstore.proto.QuorumAnswer;
import sandstore.proto.ReplicaAnswer;
import sandstore.proto.ReplicaCall;
import sandstore.proto.VersionsStored;
import sandstore.wire.NodeId;
import sandstore.wire.UnknownOutcome;

/**
 * One write at its coordinator. The coordinator saves the new version, and sends its whole state of
 * the key to the other replicas. A write that misses W is not undone.
 */
final class QuorumWrite extends QuorumCall {
  private final ReplicaCall store;

  /**
   * Creates the version.
   *
   * @param hintFor the replica for which this node stands in; empty if it is one itself
   * @throws DefiniteFailure if this node cannot store it
   */
  QuorumWrite(
      KeyReplica local,
      PutValueRequest request,
      int needed,
      String hintFor,
      Consumer<ReplicaAnswer> client) {
    super(local, request.getKey(), needed, client);
    counted.setWrite(true).setCreated(Siblings.summary(local.create(request, hintFor)));
    KeyVersions state =
        local.keys.load(request.getKey(), hintFor).toBuilder().clearHintFor().build();
    counted.setResult(Siblings.summary(state));
    store = local.newCall(ReplicaCall.Kind.STORE_VERSIONS).addStates(state).build();
  }

  @Override
  ReplicaCall request(NodeId node, NodeId replica) {
    return node.equals(replica) ? store : store.toBuilder().setStates(0, hint(replica)).build();
  }

  private KeyVersions hint(NodeId replica) {
    return store.getStates(0).toBuilder().setHintFor(replica.name()).build();
  }

  @Override
  void accept(NodeId node, ReplicaAnswer answer, QuorumAnswer.Builder shown) {}

  /** This hint does not count for W. */
  @Override
  void unreached(NodeId replica) {
    if (!local.host.settings().getHintsOff()) {
      var _ =
          local.transfers.merge(
              IncomingState.of(hint(replica), store, VersionsStored.Cause.REPLICATION));
    }
  }

  @Override
  void decided(boolean enough) {
    if (enough) {
      succeed(counted.getResult());
    } else {
      fail(new UnknownOutcome(Failure.Code.INSUFFICIENT_REPLICAS, shortage("stored it")));
    }
  }
}
