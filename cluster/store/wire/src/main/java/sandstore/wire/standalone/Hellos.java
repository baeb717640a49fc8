// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.standalone;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import sandstore.proto.Address;
import sandstore.proto.HelloRequest;
import sandstore.proto.HelloResponse;
import sandstore.proto.KnownMember;
import sandstore.proto.StandaloneServiceGrpc;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;

/** Asks nodes without a lab who they are, and reads their answers. */
public final class Hellos {

  private Hellos() {}

  /** Whether the node has seen an election, or knows of one although its folder is empty. */
  public static boolean showsFounding(HelloResponse answer) {
    return answer.getTerm() > 0 || EmptyFolderWait.of(answer.getWaits()) == EmptyFolderWait.LEADER;
  }

  /** Asks the nodes at once. The result has those that answer within the timeout. */
  public static SortedMap<NodeId, HelloResponse> askAll(
      Channels channels, Collection<NodeId> nodes, HelloRequest request, Duration timeout) {
    Map<NodeId, Future<HelloResponse>> asked = new HashMap<>();
    SortedMap<NodeId, HelloResponse> answers = new TreeMap<>();
    for (NodeId node : nodes) {
      try {
        asked.put(
            node,
            StandaloneServiceGrpc.newFutureStub(channels.free(node))
                .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .hello(request));
      } catch (StatusRuntimeException noAddress) {
        // It counts as silent.
      }
    }
    for (var call : asked.entrySet()) {
      try {
        answers.put(call.getKey(), Uninterruptibles.getUninterruptibly(call.getValue()));
      } catch (ExecutionException silent) {
        // The result lacks it.
      }
    }
    return answers;
  }

  /** The answer of the leader with the highest term. */
  public static Optional<Map.Entry<NodeId, HelloResponse>> leader(
      Map<NodeId, HelloResponse> answers) {
    return answers.entrySet().stream()
        .filter(answer -> answer.getValue().getLeads())
        .max(Comparator.comparingLong(answer -> answer.getValue().getTerm()));
  }

  /** The nodes of the file and the members that the leader knows, except those that have left. */
  public static SortedMap<NodeId, Address> addresses(ClusterFile file, HelloResponse leader) {
    SortedMap<NodeId, Address> all = new TreeMap<>();
    leader.getMembersList().stream()
        .map(KnownMember::getAddress)
        .filter(address -> address.getPort() > 0)
        .forEach(address -> all.put(new NodeId(address.getNode()), address));
    file.nodes().forEach(entry -> all.put(entry.id(), entry.address()));
    leader.getRemovedList().forEach(name -> all.remove(new NodeId(name)));
    return all;
  }
}
