// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.ElectRequest;
import sandstore.proto.Event;
import sandstore.proto.RpcAnswered;
import sandstore.proto.RpcSent;
import sandstore.proto.RuleApplied;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.rpc.RpcKinds;

/**
 * Compares the reported reasons with the replies that the senders received, under load and faults.
 * {@code -Ddecisions=10000} runs it longer.
 */
@Tag("slow")
final class ReasonsUnderFaultsTest {
  private static final int DECISIONS = Integer.getInteger("decisions", 300);
  private static final Pattern REFUSAL =
      Pattern.compile("\\S+ (refuses|would not|asks|starts no) .*");

  /**
   * A restarted sender numbers its calls from the start again, but then it asks in a later term.
   */
  private record CallId(String from, String to, long id, String kind, long term) {}

  private final Map<CallId, RuleApplied> decisions = new ConcurrentHashMap<>();
  private final Map<CallId, Boolean> replies = new ConcurrentHashMap<>();
  private final Map<String, CallId> sent = new HashMap<>();

  private void observe(Event event) {
    RuleApplied decision = event.getRuleApplied();
    RpcSent request = event.getRpcSent();
    RpcAnswered reply = event.getRpcAnswered();
    if (decision.getId() != 0) {
      decisions.put(
          new CallId(
              decision.getPeer(),
              event.getNode(),
              decision.getId(),
              decision.getKind(),
              decision.getTerm()),
          decision);
    } else if (request.getId() != 0 && RpcKinds.RAFT.contains(request.getKind())) {
      sent.put(
          event.getNode() + " " + request.getId(),
          new CallId(
              event.getNode(),
              request.getTo(),
              request.getId(),
              request.getKind(),
              request.getDetail().getTerm()));
    } else if (RpcKinds.RAFT.contains(reply.getKind())) {
      Optional.ofNullable(sent.remove(event.getNode() + " " + reply.getId()))
          .ifPresent(call ->
              replies.put(call, reply.getDetail().getGranted() || reply.getDetail().getSuccess()));
    }
  }

  private boolean isExplained(CallId call) {
    return !decisions.getOrDefault(call, RuleApplied.getDefaultInstance()).getRule().isEmpty();
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void noReasonContradictsItsReply(@TempDir Path home) throws Exception {
    try (TestLab lab = new TestLab(home)) {
      AutoCloseable listening = lab.lab().listen((at, view) -> observe(at.event()));
      lab.ok(
          "up raft --nodes 5 --pace fast; workload start registers --rate 50; nemesis start partitions kills delays --seed 1");
      Random random = new Random(1);
      await()
          .atMost(Duration.ofMinutes(25))
          .pollInterval(Duration.ofMillis(100))
          .until(() -> {
            campaign(lab, NodeId.of(random.nextInt(1, 6)));
            return replies.keySet().stream().filter(this::isExplained).count() >= DECISIONS;
          });
      lab.ok("nemesis stop; workload stop");
      listening.close();
    }
    List<CallId> explained = replies.keySet().stream().filter(this::isExplained).toList();
    assertThat(explained)
        .allSatisfy(call ->
            assertThat(decisions.get(call))
                .matches(decision ->
                    replies.get(call) != REFUSAL.matcher(decision.getSentence()).matches()));
    List<CallId> votesAndRefusals =
        replies.keySet().stream()
            .filter(call -> call.kind().endsWith("Vote") || !replies.get(call))
            .toList();
    long withReason = votesAndRefusals.stream().filter(this::isExplained).count();
    System.out.printf(
        "%s reasons agree with their replies; %s of %s votes and refusals have one%n%s%n",
        explained.size(),
        withReason,
        votesAndRefusals.size(),
        decisions.values().stream()
            .collect(
                Collectors.groupingBy(RuleApplied::getRule, TreeMap::new, Collectors.counting())));
    assertThat(100 * withReason).isGreaterThanOrEqualTo(95L * votesAndRefusals.size());
  }

  /** Unlike the command, this does not wait for a winner. */
  private static void campaign(TestLab lab, NodeId node) {
    try {
      var unused =
          lab.cluster()
              .calls()
              .faults(node, Duration.ofSeconds(1))
              .elect(ElectRequest.getDefaultInstance());
    } catch (StatusRuntimeException | UsageException | StoreException dead) {
      // The nemesis has killed this node; the next round asks another.
    }
  }
}
