package sandstore.node.raft;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.wire.NodeId;

/**
 * The probes that have no reply yet. A probe is an empty AppendEntries that finds out where two
 * logs match. JRaft sends one after each rejected heartbeat, so hundreds would queue up behind a
 * held message. Therefore equal probes share one request and its reply. Thread-safe.
 */
final class PendingProbes {
  private final Map<NodeId, Probe> inFlight = new HashMap<>();

  /** A probe that was sent, and the callbacks that wait for its reply. */
  record Probe(NodeId peer, Message request, List<InvokeCallback> callbacks) {}

  /** A probe has an empty data field. A heartbeat has no data field. */
  static boolean isProbe(Message message) {
    return message instanceof AppendEntriesRequest append
        && append.getEntriesCount() == 0
        && append.hasData();
  }

  /** Returns the probe to send, or null if the callback now waits for an equal probe. */
  synchronized @Nullable Probe add(NodeId peer, Message request, InvokeCallback callback) {
    Probe before = inFlight.get(peer);
    if (before != null && before.request.equals(request)) {
      before.callbacks.add(callback);
      return null;
    }
    Probe probe = new Probe(peer, request, new ArrayList<>());
    probe.callbacks.add(callback);
    inFlight.put(peer, probe);
    return probe;
  }

  /** Ends a probe that was answered or failed, and returns its callbacks, oldest first. */
  synchronized List<InvokeCallback> finish(Probe probe) {
    inFlight.remove(probe.peer, probe);
    return List.copyOf(probe.callbacks);
  }
}
