// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.operator;

import com.google.common.collect.Sets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import sandstore.lab.chaos.operator.OperatorStep.Kind;
import sandstore.proto.ChunkRef;
import sandstore.proto.FileHistory;
import sandstore.proto.FileInfo;
import sandstore.proto.ListedVersion;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.PlacementName;
import sandstore.wire.chunk.Redundancy;

/**
 * Judges each state and each change of a cluster. Its methods throw {@link
 * OperatorViolationException}.
 */
public final class SafetyOracle {
  /** What must hold. */
  public enum Rule {
    /** No step but a fault leaves a chunk below both what it survived and its goal. */
    NO_LOSS,
    /** The same for a path whose file was replaced by {@code mv} or {@code cp}. */
    NO_WEAKER_FILE,
    /** A put or a conversion leaves its file readable. So it never shares damaged chunks. */
    SOUND_WRITE,
    /** With sites, repair keeps listed what the loss of a site would leave. */
    SITES_STAY_LISTED,
    /** Each chunk survives what {@code status} says. */
    PROMISE,
    /** A drained node can be removed without a loss. */
    DRAINED,
    /** Only the command {@code copies} changes the cluster's number of copies. */
    NUMBER_OF_COPIES,
    /** No two versions of a path have one number. */
    VERSION_NUMBERS,
    /** A refused step has added or removed no member, and stopped no node. */
    REFUSAL,
    /** When repair has had its time, a chunk is readable if the live nodes have enough of it. */
    READABLE,
    /** When all faults are over, each readable chunk reaches its goal. */
    CONVERGENCE
  }

  private final OperatorPlan plan;
  private final boolean usesZones;
  private int copies;

  SafetyOracle(OperatorPlan plan) {
    this.plan = plan;
    this.usesZones = PlacementName.usesZones(plan.placement());
    this.copies = plan.copies();
  }

  private static void require(boolean holds, Rule rule, Supplier<String> evidence) {
    if (!holds) {
      throw new OperatorViolationException(rule, evidence.get());
    }
  }

  /** The losses of nodes, and those of zones. */
  private static List<LossCount> counts(ReplicaCensus census) {
    return List.of(new LossCount(census.members(), false), new LossCount(census.members(), true));
  }

  /** A placement that ignores zones has no goal for them. */
  private List<LossCount> goals(ReplicaCensus census) {
    return usesZones ? counts(census) : counts(census).subList(0, 1);
  }

  private static Predicate<String> where(
      ReplicaCensus census, Predicate<ReplicaCensus.Member> condition) {
    return node -> census.members().containsKey(node) && condition.test(census.members().get(node));
  }

  /** Follows the steps that change what is expected. Call it for each step. */
  void follow(OperatorStep step, OperatorTarget.Result result) {
    if (step.kind() == Kind.SET_COPIES && result == OperatorTarget.Result.DONE) {
      copies = Integer.parseInt(step.target());
    }
  }

  /** Judges what a step has changed. */
  void judgeStep(
      ReplicaCensus before, OperatorStep step, OperatorTarget.Result result, ReplicaCensus after) {
    require(
        result != OperatorTarget.Result.REFUSED || before.members().equals(after.members()),
        Rule.REFUSAL,
        () -> before.members() + " became " + after.members());
    if (step.kind().mayLose()) {
      return;
    }
    judgeChange(before, after);
    judgeWrites(before, step, result, after);
    boolean replaces = step.kind() == Kind.MOVE || step.kind() == Kind.COPY;
    if (replaces
        && result == OperatorTarget.Result.DONE
        && before.files().containsKey(step.path())
        && !before.hasHiddenDamage()) {
      Redundancy asked = plan.policyOf(step.path()).redundancy();
      ChunkRef form = ChunkRef.newBuilder().setData(asked.data()).setParity(asked.parity()).build();
      int needed =
          Math.min(
              1,
              Math.min(
                  liveNodeLosses(before, step.path()),
                  new LossCount(after.members(), false).goal(form, copies)));
      require(
          liveNodeLosses(after, step.path()) >= needed,
          Rule.NO_WEAKER_FILE,
          () -> step.path() + " no longer survives the loss of " + needed + " nodes");
    }
  }

  private void judgeWrites(
      ReplicaCensus before, OperatorStep step, OperatorTarget.Result result, ReplicaCensus after) {
    List<String> written =
        switch (step.kind()) {
          case PUT_SMALL, PUT_LARGE ->
              result == OperatorTarget.Result.DONE ? List.of(step.target()) : List.of();
          case CONVERT ->
              plan.pathsIn(step.target()).stream()
                  .filter(
                      path -> !Objects.equals(before.files().get(path), after.files().get(path)))
                  .toList();
          default -> List.of();
        };
    for (String path : written) {
      require(
          liveNodeLosses(after, path) >= 0,
          Rule.SOUND_WRITE,
          () -> path + " was written, and cannot be read");
    }
  }

  private static int liveNodeLosses(ReplicaCensus census, String path) {
    LossCount count = new LossCount(census.members(), false);
    return census.files().getOrDefault(path, List.of()).stream()
        .map(key -> Objects.requireNonNull(census.chunks().get(key)))
        .mapToInt(chunk ->
            count.survives(chunk.ref(), chunk.listed(), where(census, ReplicaCensus.Member::alive)))
        .min()
        .orElse(Integer.MAX_VALUE);
  }

  /** Judges a change that was no fault. Replicas on nodes that are down count: they may return. */
  void judgeChange(ReplicaCensus before, ReplicaCensus after) {
    for (Map.Entry<ChunkKey, ReplicaCensus.Chunk> entry : after.chunks().entrySet()) {
      ReplicaCensus.Chunk now = entry.getValue();
      ReplicaCensus.Chunk old = before.chunks().get(entry.getKey());
      if (old == null || (old.ref().equals(now.ref()) && old.sound().equals(now.sound()))) {
        continue;
      }
      // No leader can know what a removed node had beside its listed replicas, if that node was
      // down.
      Predicate<String> known =
          where(before, ReplicaCensus.Member::alive)
              .or(where(after, member -> true))
              .or(old.ref().getReplicasList()::contains);
      for (LossCount count : goals(after)) {
        int had =
            new LossCount(before.members(), count.byZone()).survives(old.ref(), old.sound(), known);
        int goal = Math.max(0, count.goal(now.ref(), copies));
        int has = count.survives(now.ref(), now.sound(), node -> true);
        require(
            has >= Math.min(had, goal),
            Rule.NO_LOSS,
            () ->
                "%s survived the loss of %s %s, and %s survives %s; its goal is %s"
                    .formatted(old, had, count.unit(), now, has, goal));
      }
      if (!plan.sites().isEmpty()
          && before.members().keySet().equals(after.members().keySet())
          && old.listed().size() == ChunkRefs.nodes(old.ref()).size()) {
        LossCount sites = new LossCount(after.members(), true);
        require(
            sites.survives(now.ref(), now.listed(), node -> true)
                    >= Math.min(1, sites.survives(old.ref(), old.listed(), node -> true))
                || isListedAgain(old, now, before),
            Rule.SITES_STAY_LISTED,
            () -> old + " became " + now);
      }
    }
  }

  /** Whether a chunk was unreadable, and repair listed a fragment again that was on a disk. */
  private static boolean isListedAgain(
      ReplicaCensus.Chunk old, ReplicaCensus.Chunk now, ReplicaCensus before) {
    var unlisted = Sets.difference(old.sound().entries(), old.listed().entries());
    return now.ref().getData() > 1
        && new LossCount(before.members(), false)
                .survives(old.ref(), old.listed(), where(before, ReplicaCensus.Member::alive))
            < 0
        && !Collections.disjoint(unlisted, now.listed().entries());
  }

  /** Judges what the screens say. */
  void judgeScreens(ReplicaCensus now) {
    require(
        now.copies() == copies,
        Rule.NUMBER_OF_COPIES,
        () -> "it is " + now.copies() + ", and was set to " + copies);
    for (FileHistory history : now.histories()) {
      Map<Long, Long> etags = new HashMap<>();
      for (ListedVersion version : ReplicaCensus.versions(history)) {
        FileInfo info = version.getInfo();
        require(
            etags.computeIfAbsent(info.getVersion(), number -> info.getEtag()) == info.getEtag(),
            Rule.VERSION_NUMBERS,
            () -> history.getPath() + " has two versions " + info.getVersion());
      }
    }
    if (now.hasHiddenDamage()) {
      return;
    }
    Predicate<String> alive = where(now, ReplicaCensus.Member::alive);
    for (ReplicaCensus.Chunk chunk : now.chunks().values()) {
      for (LossCount count : counts(now)) {
        int promised =
            now.promise()
                .map(count.byZone() ? FaultTolerance::zones : FaultTolerance::nodes)
                .orElse(-1);
        require(
            count.survives(chunk.ref(), chunk.listed(), alive) >= promised,
            Rule.PROMISE,
            () -> chunk + " does not survive the loss of " + promised + " " + count.unit());
      }
      for (LossCount count : goals(now)) {
        for (String node : Sets.intersection(now.drained(), chunk.listed().keySet())) {
          int with = count.survives(chunk.ref(), chunk.listed(), alive.or(node::equals));
          int without =
              count.survives(chunk.ref(), chunk.listed(), alive.and(other -> !other.equals(node)));
          require(
              without >= Math.min(with, Math.max(0, count.goal(chunk.ref(), copies))),
              Rule.DRAINED,
              () -> chunk + " needs " + node);
        }
      }
    }
  }

  /** Judges a cluster in which repair has had all its time, with a leader. */
  void judgeRepaired(ReplicaCensus now) {
    LossCount count = new LossCount(now.members(), false);
    Predicate<String> alive = where(now, ReplicaCensus.Member::alive);
    for (ReplicaCensus.Chunk chunk : now.chunks().values()) {
      // A node can be listed for only one fragment of a chunk.
      Predicate<String> usable =
          alive.and(node ->
              chunk.sound().get(node).size() == 1
                  && (chunk.listed().containsKey(node)
                      || !chunk.ref().getReplicasList().contains(node)));
      require(
          now.hasHiddenDamage()
              || count.survives(chunk.ref(), chunk.listed(), alive)
                  >= Math.min(0, count.survives(chunk.ref(), chunk.sound(), usable)),
          Rule.READABLE,
          chunk::toString);
    }
  }

  /** Judges a cluster after all faults and drains have ended, and repair has had all its time. */
  void judgeEnd(ReplicaCensus now) {
    for (ReplicaCensus.Chunk chunk : now.chunks().values()) {
      for (LossCount count : goals(now)) {
        int has = count.survives(chunk.ref(), chunk.listed(), node -> true);
        int goal = count.goal(chunk.ref(), copies);
        require(
            has < 0 || has >= goal,
            Rule.CONVERGENCE,
            () ->
                "%s survives the loss of %s %s, not of %s"
                    .formatted(chunk, has, count.unit(), goal));
      }
    }
  }
}
