package sandstore.node.raft;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Claim;
import sandstore.proto.MemberServiceGrpc;
import sandstore.proto.VouchRequest;
import sandstore.proto.VouchResponse;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.settings.NodeSettings;

/**
 * Detects a node that has lost state, before it rejoins. The node sends the peers its log position.
 * A peer objects if its log shows that the node once had more. The leader always has that record.
 *
 * <p>A silent peer does not count as an objection. A cluster must be able to start after all nodes
 * were down, and two of three nodes must be able to continue.
 */
final class RejoinCheck {
  private static final long MAX_TIMEOUT_MILLIS = 1_000;

  private RejoinCheck() {}

  /** Returns the first objection, or null if no peer objected in time. */
  static @Nullable String ask(Channels channels, NodeSettings settings, Claim claim) {
    var request = VouchRequest.newBuilder().setNode(settings.node().name()).setClaim(claim).build();
    long millis = Math.min(settings.suspicionTimeout().toMillis(), MAX_TIMEOUT_MILLIS);
    List<ListenableFuture<VouchResponse>> asked = new ArrayList<>();
    for (NodeId other : settings.others()) {
      if (channels.book().of(other) != null) {
        var peer = MemberServiceGrpc.newFutureStub(channels.to(other));
        asked.add(peer.withDeadlineAfter(millis, TimeUnit.MILLISECONDS).vouch(request));
      }
    }
    var answers = Futures.getUnchecked(Futures.successfulAsList(asked)); // a silent peer adds null
    for (VouchResponse answer : Objects.requireNonNull(answers)) {
      if (answer != null && !answer.getObjection().isEmpty()) {
        return answer.getObjection();
      }
    }
    return null;
  }
}
