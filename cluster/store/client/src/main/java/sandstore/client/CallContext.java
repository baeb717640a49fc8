package sandstore.client;

import java.util.Optional;
import sandstore.proto.Consistency;
import sandstore.wire.NodeId;

/** The options of a running operation: a {@link Call} whose timeout has started. */
record CallContext(
    Optional<NodeId> at, Deadline deadline, boolean stale, boolean hashed, CallTrace trace) {
  static CallContext start(Call call) {
    return new CallContext(
        call.at(), new Deadline(call.timeout()), call.stale(), call.hashed(), new CallTrace());
  }

  boolean oneNode() {
    return at.isPresent();
  }

  Consistency consistency() {
    return stale ? Consistency.STALE : Consistency.LINEARIZABLE;
  }
}
