// SPDX-License-Identifier: Apache-2.0
package sandstore.node.membership;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import sandstore.proto.DetectorQuestion;
import sandstore.proto.PartQuestion;
import sandstore.wire.NodeId;
import sandstore.wire.part.PartAdvisor;
import sandstore.wire.part.PartKind;
import sandstore.wire.transport.DaemonThreads;

/**
 * Uses the last answer of a learner's part about each peer, and asks again in the background. Until
 * the first answer, and without a part, the built-in rule decides. Thread-safe.
 */
final class PartSuspicion implements SuspicionRule {
  private static final long ASK_EVERY_MILLIS = 250;

  private final NodeId self;
  private final SuspicionRule builtIn;
  private final PartAdvisor parts;
  private final LongSupplier millis;
  private final Executor background = Executors.newCachedThreadPool(new DaemonThreads("part"));
  private final Map<NodeId, Limits> answers = new ConcurrentHashMap<>();
  private final Map<NodeId, Long> askedMillis = new ConcurrentHashMap<>();
  private final Set<NodeId> asking = ConcurrentHashMap.newKeySet();

  PartSuspicion(NodeId self, SuspicionRule builtIn, PartAdvisor parts, LongSupplier millis) {
    this.self = self;
    this.builtIn = builtIn;
    this.parts = parts;
    this.millis = millis;
  }

  @Override
  public Limits limits(NodeId peer, Collection<Integer> gapsMillis) {
    long now = millis.getAsLong();
    if (!parts.decides(PartKind.DETECTOR)) {
      answers.clear();
    } else if (now - askedMillis.getOrDefault(peer, now - ASK_EVERY_MILLIS) >= ASK_EVERY_MILLIS
        && asking.add(peer)) {
      askedMillis.put(peer, now);
      var question =
          DetectorQuestion.newBuilder()
              .setNode(self.name())
              .setPeer(peer.name())
              .addAllGapsMs(gapsMillis);
      background.execute(() -> ask(peer, PartQuestion.newBuilder().setDetector(question).build()));
    }
    return answers.getOrDefault(peer, builtIn.limits(peer, gapsMillis));
  }

  private void ask(NodeId peer, PartQuestion question) {
    try {
      parts
          .ask(question)
          .ifPresentOrElse(
              answer ->
                  answers.put(
                      peer,
                      new Limits(
                          Math.round(answer.getSuspectAfterMs()),
                          Math.round(answer.getDeadAfterMs()),
                          answer.getClaim())),
              () -> answers.remove(peer));
    } finally {
      asking.remove(peer);
    }
  }
}
