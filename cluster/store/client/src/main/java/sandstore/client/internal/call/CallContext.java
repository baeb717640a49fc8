package sandstore.client.internal.call;

import java.util.Optional;
import sandstore.client.Call;
import sandstore.proto.Consistency;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClusterClock;

/** The options of a running operation: a {@link Call} whose timeout has started. */
public record CallContext(
    Optional<NodeId> at,
    Deadline deadline,
    boolean stale,
    boolean hashed,
    boolean inline,
    OperationTrace trace,
    CallerState caller) {
  public static CallContext start(Call call, ClusterClock clock) {
    return new CallContext(
        call.at(),
        new Deadline(clock, call.timeout(), call.sliding()),
        call.stale(),
        call.hashed(),
        call.inline() && call.at().isEmpty(),
        new OperationTrace(clock),
        CallerState.current());
  }

  public boolean oneNode() {
    return at.isPresent();
  }

  public Consistency consistency() {
    return stale ? Consistency.STALE : Consistency.LINEARIZABLE;
  }
}
