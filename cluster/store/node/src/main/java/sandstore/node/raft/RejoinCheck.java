package sandstore.node.raft;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.proto.MemberServiceGrpc;
import sandstore.proto.VouchRequest;
import sandstore.proto.VouchResponse;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.clock.RealTime;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.transport.UnaryCall;

/**
 * Detects a node that has lost state, before it rejoins. The node sends the peers its log position.
 * A peer objects if its log or its {@link PeerStarts} show that the node once had more.
 *
 * <p>A silent peer does not count as an objection. A cluster must be able to start after all nodes
 * were down, and two of three nodes must be able to continue. {@link HistoryCheck} handles what can
 * follow from that.
 */
final class RejoinCheck {
  private static final long MAX_TIMEOUT_MILLIS = 1_000;

  private RejoinCheck() {}

  /** Returns the first answer with an objection, or null if no peer objected in time. */
  @RealTime("a node must be able to start while the clock is stopped")
  static @Nullable VouchResponse ask(
      Channels channels, NodeSettings settings, VouchRequest request) {
    long millis = Math.min(settings.timing().suspectAfter().toMillis(), MAX_TIMEOUT_MILLIS);
    var answers = askEach(channels, settings.others(), request, Duration.ofMillis(millis)).values();
    for (CompletableFuture<VouchResponse> answer : answers) {
      var unused = answer.orTimeout(millis, TimeUnit.MILLISECONDS);
    }
    return answers.stream()
        .map(answer -> answer.exceptionally(silence -> VouchResponse.getDefaultInstance()).join())
        .filter(answer -> !answer.getObjection().isEmpty())
        .findFirst()
        .orElse(null);
  }

  /** Asks all peers at once. The future of a silent peer fails. */
  static Map<NodeId, CompletableFuture<VouchResponse>> askEach(
      Channels channels, Collection<NodeId> peers, VouchRequest request, Duration timeout) {
    Map<NodeId, CompletableFuture<VouchResponse>> answers = new LinkedHashMap<>();
    for (NodeId peer : peers) {
      var stub = MemberServiceGrpc.newStub(channels.to(peer)).withDeadlineAfter(timeout);
      answers.put(peer, UnaryCall.start(to -> stub.vouch(request, to)));
    }
    return answers;
  }
}
