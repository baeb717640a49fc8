package sandstore.lab.cluster.control;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import sandstore.proto.SnapshotRequest;
import sandstore.proto.SnapshotResponse;
import sandstore.proto.StateRequest;
import sandstore.wire.NodeId;
import sandstore.wire.error.Failures;

/**
 * Makes a node save a snapshot. The time grows with the state, so there is no timeout: the lab
 * waits as long as the node answers other calls.
 */
public record SnapshotCall(NodeCalls calls) {
  private static final long POLL_SECONDS = 5;

  /**
   * The node's snapshot after the call.
   *
   * @param index of the last entry in its snapshot
   * @param fresh false when that snapshot was there before, and nothing was new
   */
  public record Saved(long index, boolean fresh) {}

  public Saved save(NodeId node) throws InterruptedException {
    try {
      long before = snapshotIndex(node);
      var saving = calls.membersWithoutTimeout(node).snapshot(SnapshotRequest.getDefaultInstance());
      try {
        long index = await(saving, node);
        return new Saved(index, index > before);
      } finally {
        saving.cancel(true);
      }
    } catch (StatusRuntimeException e) {
      throw Failures.fromStatus(e, true);
    }
  }

  private long await(ListenableFuture<SnapshotResponse> saving, NodeId node)
      throws InterruptedException {
    while (true) {
      try {
        return saving.get(POLL_SECONDS, TimeUnit.SECONDS).getIndex();
      } catch (TimeoutException e) {
        var unused = snapshotIndex(node); // throws when the node does not answer
      } catch (ExecutionException e) {
        throw Status.fromThrowable(e).asRuntimeException(Status.trailersFromThrowable(e));
      }
    }
  }

  private long snapshotIndex(NodeId node) {
    return calls.observe(node).state(StateRequest.getDefaultInstance()).getSnapshotIndex();
  }
}
