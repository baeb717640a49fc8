// SPDX-License-Identifier: Apache-2.0
package sandstore.client.internal.read;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import sandstore.client.internal.transfer.Hedging;
import sandstore.proto.ChunkId;
import sandstore.proto.PartAnswer;
import sandstore.proto.PartQuestion;
import sandstore.proto.ReplicaChoiceQuestion;
import sandstore.wire.NodeId;
import sandstore.wire.part.PartAdvisor;
import sandstore.wire.part.PartKind;

/** Decides in which order a read asks the replicas of a chunk, and when it hedges. */
interface ReplicaChoice {
  /**
   * A decision.
   *
   * @param order all replicas
   * @param hedgeAfter gets the usual latency, and gives the delay; nothing for no hedge
   * @param claim the name and the reason of a learner's part that has decided; otherwise empty
   */
  record Choice(
      List<NodeId> order, Function<Duration, Optional<Duration>> hedgeAfter, String claim) {
    /** Hedges after the usual latency. */
    Choice(List<NodeId> order) {
      this(order, Optional::of, "");
    }

    /** The same for the replicas that are left. */
    Choice among(List<NodeId> left) {
      return new Choice(List.copyOf(left), hedgeAfter, claim);
    }
  }

  /** The replicas come in the order of the chunk's list, but the nearest first. */
  Choice choose(ChunkId chunk, List<NodeId> replicas);

  /** The learner's part if one is in use, and otherwise this rule. */
  default ReplicaChoice unlessPart(Hedging hedging) {
    PartAdvisor parts = hedging.parts;
    if (!parts.decides(PartKind.REPLICA_CHOICE)) {
      return this;
    }
    return (chunk, replicas) -> {
      var question =
          ReplicaChoiceQuestion.newBuilder().setChunk(chunk.getUpload() + "-" + chunk.getIndex());
      replicas.forEach(node ->
          question
              .addReplicasBuilder()
              .setName(node.name())
              .addAllRecentMs(hedging.recentMillis(node.name())));
      return parts
          .ask(PartQuestion.newBuilder().setReplicaChoice(question).build())
          .map(answer -> of(answer, replicas))
          .orElseGet(() -> choose(chunk, replicas));
    };
  }

  /** A replica that the part has left out comes last, because the others may fail. */
  private static Choice of(PartAnswer answer, List<NodeId> replicas) {
    List<NodeId> order =
        Stream.concat(answer.getNodesList().stream().map(NodeId::new), replicas.stream())
            .distinct()
            .toList();
    Optional<Duration> delay =
        Optional.of(Duration.ofNanos(Math.round(1e6 * answer.getHedgeAfterMs())))
            .filter(time -> answer.hasHedgeAfterMs());
    return new Choice(order, usual -> delay, answer.getClaim());
  }
}
