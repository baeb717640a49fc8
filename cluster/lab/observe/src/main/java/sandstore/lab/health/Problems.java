// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.Streams;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Failure;
import sandstore.wire.NodeId;
import sandstore.wire.member.NodeAbilities;

/** Computes what is wrong with a cluster. Pure. */
public final class Problems {
  private static final Comparator<Problem> WORST_FIRST = Comparator.comparing(Problem::kind);

  /** Several parts of a picture ask about the same view. Weak keys are compared by identity. */
  private static final LoadingCache<ClusterView, List<Problem>> RECENT =
      CacheBuilder.newBuilder().weakKeys().maximumSize(4).build(CacheLoader.from(Problems::find));

  private Problems() {}

  /** All problems after the last event, worst first. */
  public static List<Problem> of(EventTimeline timeline) {
    return of(timeline.viewAt(timeline.last()), LostWrites.after(timeline));
  }

  /** The same for a caller that follows the events, and has the {@link LostWrites#headline}. */
  public static List<Problem> of(ClusterView view, Optional<String> lostWrites) {
    Optional<Problem> loss =
        lostWrites.map(headline ->
            new Problem(ProblemKind.LOST_WRITES, headline, "the store " + headline)
                .otherwise("no command restores a lost write, so repeat it"));
    return Stream.concat(loss.stream(), of(view).stream()).toList();
  }

  /** The problems of the present state, worst first; none if it is healthy, or no cluster is up. */
  public static List<Problem> of(ClusterView view) {
    return RECENT.getUnchecked(view);
  }

  private static List<Problem> find(ClusterView view) {
    if (view.topology().isEmpty()) {
      return List.of();
    }
    Map<NodeId, NodeAbilities> abilities = view.abilities();
    ModeLimits limits = new ModeLimits(view);
    List<Problem> faults =
        Stream.concat(
                new InjectedProblems(view, abilities).find(),
                new NodeProblems(view, abilities).find().map(limits::adapt))
            .sorted(WORST_FIRST)
            .toList();
    Optional<Problem> splitBrain =
        SplitBrainProblem.find(view, new FaultList(faults)).map(limits::adapt);
    if (splitBrain.filter(problem -> !problem.remedy().isEmpty()).isPresent()) {
      faults = faults.stream().map(fault -> fault.advise("", List.of())).toList();
    }
    FaultList causes = new FaultList(faults);
    List<ProblemFinder> finders =
        List.of(
            new LeadershipProblems(view, causes),
            new DataProblems(view, abilities, causes.forChunks(view)),
            new WriteProblems(view, abilities, causes.forChunks(view)),
            new QuorumProblems(view, causes),
            new MaintenanceProblems(view.admin()));
    return LastResort.order(
        Streams.concat(
                splitBrain.stream(),
                view.gate().allowed(finders).stream().flatMap(ProblemFinder::find),
                faults.stream())
            .map(problem -> ClockAdvice.adapt(problem, view.clock()))
            .sorted(WORST_FIRST)
            .toList());
  }

  /** The problems of stored chunks, worst first. */
  public static List<Problem> ofChunks(ClusterView view) {
    Set<ProblemKind> kinds =
        EnumSet.of(
            ProblemKind.LOST_CHUNKS,
            ProblemKind.UNREADABLE_CHUNKS,
            ProblemKind.DAMAGED_COPIES,
            ProblemKind.UNDER_REPLICATED);
    return of(view).stream().filter(problem -> kinds.contains(problem.kind())).toList();
  }

  /** The problem that prevents an election until the user acts, if there is one. */
  public static Optional<Problem> withoutMajority(ClusterView view) {
    return first(view, EnumSet.of(ProblemKind.LOST_METADATA, ProblemKind.NO_MAJORITY));
  }

  /** The worst problem that stops all writes, if there is one. */
  public static Optional<Problem> stoppingWrites(ClusterView view) {
    return first(
            view,
            EnumSet.of(
                ProblemKind.LOST_METADATA,
                ProblemKind.NO_MAJORITY,
                ProblemKind.NO_LEADER,
                ProblemKind.NO_WRITES))
        .filter(problem -> problem.outage() != Problem.Outage.SOME_WRITES);
  }

  /**
   * The missing majority, or the isolation of the client, behind a failure whose own message names
   * only the last node asked.
   */
  public static Optional<Problem> explaining(Failure.Code code, ClusterView view) {
    return switch (code) {
      case TIMEOUT, NO_LEADER, NOT_LEADER, LEADER_STEPPED_DOWN, UNREACHABLE, QUARANTINED ->
          withoutMajority(view)
              .or(() ->
                  stoppingWrites(view)
                      .filter(problem -> problem.outage() == Problem.Outage.READS_AND_WRITES));
      default -> Optional.empty();
    };
  }

  /** The problem whose remedy ends a failure to store or to read chunks, if there is one. */
  public static Optional<Problem> blocking(Failure failure, ClusterView view) {
    boolean ofRead = failure.getUnreadable();
    return switch (failure.getCode()) {
      case INSUFFICIENT_REPLICAS, DISK_FAILED, NO_SPACE, UNREACHABLE, TIMEOUT, DATA_LOSS ->
          first(
                  view,
                  ofRead
                      ? Set.of(ProblemKind.LOST_CHUNKS)
                      : Set.of(ProblemKind.NO_WRITES, ProblemKind.NO_QUORUM))
              .or(() -> first(view, Set.of(ProblemKind.UNREADABLE_CHUNKS)))
              .filter(problem -> !problem.remedy().isEmpty());
      default -> Optional.empty();
    };
  }

  /** Whether a leader works, but has not counted the chunks since the last fault. */
  public static boolean awaitsCount(ClusterView view) {
    return QuorumState.workingLeader(view).isPresent()
        && view.repairState().health().recent().isEmpty();
  }

  private static Optional<Problem> first(ClusterView view, Set<ProblemKind> kinds) {
    return of(view).stream().filter(problem -> kinds.contains(problem.kind())).findFirst();
  }
}
