// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import sandstore.node.metadata.Namespace;
import sandstore.node.repair.RepairPeers;
import sandstore.proto.CommitFile;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.proto.PlanUploadRequest;
import sandstore.proto.PlanUploadResponse;
import sandstore.proto.ProposeResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClusterClock;

/** What a leader does for a client, without gRPC: the real plan, verification and proposal. */
public record MemoryEndpoints(UploadPlanner planner, RepairPeers peers) {
  private Namespace namespace() {
    return planner.access().journal().readLocal().namespace();
  }

  public PlanUploadResponse plan(PlanUploadRequest request) {
    return planner.plan(request, namespace(), NodeId.CLIENT);
  }

  /** Verifies the chunks of a file, looks for an equal file, and commits. Throws the failure. */
  public void commit(CommitFile.Builder commit) {
    IntSupplier minimum = planner.copies()::minimum;
    CommitFile verified =
        new ChunkVerification(peers, minimum, planner::abilities)
            .verify(commit.build(), namespace())
            .join();
    var deduplication =
        new Deduplication(
            planner.access(),
            new ContentVerification(peers, planner::abilities, minimum),
            ClusterClock.REAL);
    requireSuccess(
        deduplication.propose(inNewSession(Operation.newBuilder().setCommitFile(verified))));
  }

  /** Applies an operation, and throws its failure. */
  public void propose(Operation.Builder operation) {
    requireSuccess(planner.access().propose(inNewSession(operation)));
  }

  private Operation inNewSession(Operation.Builder operation) {
    Operation.Builder open = Operation.newBuilder();
    open.getOpenSessionBuilder().setClient("operator").setTimeoutMillis(10_000);
    long session = planner.access().propose(open.build()).join().getResult().getSession();
    return operation.setSession(session).setSequence(1).build();
  }

  private static void requireSuccess(CompletableFuture<ProposeResponse> answer) {
    OperationResult result = answer.join().getResult();
    if (result.hasFailure()) {
      throw new DefiniteFailure(result.getFailure());
    }
  }
}
