// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import sandstore.node.metadata.Namespace;
import sandstore.node.repair.RepairPeers;
import sandstore.proto.CommitFile;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.proto.PlanUploadRequest;
import sandstore.proto.PlanUploadResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/** What a leader does for a client, without gRPC: the real plan, verification and proposal. */
public record MemoryEndpoints(UploadPlanner planner, RepairPeers peers) {
  private Namespace namespace() {
    return planner.access().journal().readLocal().namespace();
  }

  public PlanUploadResponse plan(PlanUploadRequest request) {
    return planner.plan(request, namespace(), NodeId.CLIENT);
  }

  public CommitFile verify(CommitFile commit) {
    return new ChunkVerification(peers, planner.copies()::minimum)
        .verify(commit, namespace())
        .join();
  }

  /** Applies an operation in a session of its own, and throws its failure. */
  public void propose(Operation.Builder operation) {
    Operation.Builder open = Operation.newBuilder();
    open.getOpenSessionBuilder().setClient("operator").setTimeoutMillis(10_000);
    long session = planner.access().propose(open.build()).join().getResult().getSession();
    OperationResult result =
        planner
            .access()
            .propose(operation.setSession(session).setSequence(1).build())
            .join()
            .getResult();
    if (result.hasFailure()) {
      throw new DefiniteFailure(result.getFailure());
    }
  }
}
