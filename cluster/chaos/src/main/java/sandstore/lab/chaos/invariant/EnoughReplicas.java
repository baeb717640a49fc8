package sandstore.lab.chaos.invariant;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToIntFunction;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.CommandResult;
import sandstore.wire.chunk.Redundancy;

/** I6: a minute after the last fault is healed, each chunk has all its replicas intact. */
@AutoService(Invariant.class)
public final class EnoughReplicas extends Invariant {
  private static final double MINUTE = 60;

  public EnoughReplicas() {
    super("I6", "a minute after all was healed every chunk has its copies", Scope.RAFT);
  }

  @Override
  void tick(InvariantContext context, InvariantFindings findings) {
    long healthy = context.healthySince();
    boolean over = healthy != 0 && System.nanoTime() - healthy > context.within(MINUTE).toNanos();
    long missing = context.cluster().view().underReplicated().orElse(0);
    if (over && context.writingSince() == 0 && missing > 0) {
      findings.broken(
          EventSentence.count(missing, "chunk") + " short of copies, a minute after heal");
    }
  }

  @Override
  void finalCheck(InvariantContext context, InvariantFindings findings)
      throws InterruptedException {
    CommandResult scrubbed = context.lab().run("scrub now --parity", reply -> {});
    Cluster cluster = context.cluster();
    if (!cluster.await(v -> v.underReplicated().orElse(-1) == 0, context.within(MINUTE))) {
      OptionalLong missing = cluster.view().underReplicated();
      String chunks =
          missing.isPresent()
              ? EventSentence.count(missing.getAsLong(), "chunk")
              : "no node reports how many chunks are";
      findings.broken("a minute after all was healed " + chunks + " short of copies");
      return;
    }
    List<ReplicaInspection.Chunk> chunks = ReplicaInspection.of(cluster);
    ToIntFunction<ReplicaInspection.Chunk> wanted =
        c ->
            Math.min(
                Redundancy.of(c.ref()).nodes(cluster.spec().replicas()),
                cluster.view().running().size());
    var few = chunks.stream().filter(c -> c.sound().size() < wanted.applyAsInt(c)).toList();
    if (!few.isEmpty()) {
      findings.broken(
          "%s with fewer than %s sound copies on disk, though the leader counts none; the first: %s"
              .formatted(
                  EventSentence.count(few.size(), "chunk"),
                  wanted.applyAsInt(few.get(0)),
                  few.get(0).describe()));
    }
    if (scrubbed.status() != 0) {
      findings.unknown("not every copy could be read: " + scrubbed.message());
    }
  }
}
