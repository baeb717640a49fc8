// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.paper.PaperComparison;
import sandstore.ownraft.paper.PaperDifference;
import sandstore.ownraft.paper.PaperRule;

/**
 * Watches the steps of a search, and proposes where to continue: in rare situations, and after
 * steps that differ from the paper.
 */
final class SearchGuide {
  /** A kind of delivery is tried in a side branch until it has happened so often. */
  private static final int ENOUGH_DELIVERIES = 2;

  private final RaftStage stage;
  private long doubts;
  private final Multiset<Long> deliveries = HashMultiset.create();
  private final Multiset<Long> tempted = HashMultiset.create();
  private final Set<Long> doubted = new HashSet<>();
  private final Map<Integer, RunArchive> bySize = new HashMap<>();
  private final Map<PaperRule, RunArchive> byRule = new EnumMap<>(PaperRule.class);
  private final Map<PaperRule, RunArchive> byOmission = new EnumMap<>(PaperRule.class);
  private final Map<PaperRule, RaftSearch.Warning> warnings = new EnumMap<>(PaperRule.class);

  SearchGuide(RaftStage stage) {
    this.stage = stage;
  }

  /**
   * What a step calls for.
   *
   * @param committed whether it has committed a new entry
   * @param rareReply whether it handled a reply to an AppendEntries in a rare situation
   * @param doubts the topics in which it may be unsafe, if its situation is new
   */
  record Visit(boolean committed, boolean rareReply, Set<PaperRule.Topic> doubts) {}

  /** How many steps have raised a doubt so far. */
  long doubts() {
    return doubts;
  }

  /** Whether a step has broken a rule on which the proof of Raft rests. */
  boolean hasUnsafeStep() {
    return warnings.keySet().stream()
        .anyMatch(rule -> rule.severity() == PaperRule.Severity.UNSAFE);
  }

  /** Whether a step has broken such a rule for terms and votes. */
  boolean doubtsVotes() {
    return warnings.keySet().stream()
        .anyMatch(rule ->
            rule.severity() == PaperRule.Severity.UNSAFE && rule.topic() == PaperRule.Topic.TERMS);
  }

  /** Counts a {@link SecondVoteSearch}, and returns whether it is due for this kind of voter. */
  boolean tempts(HostedNode winner, HostedNode voter) {
    return tempted.add(Situation.ofVoter(winner, voter), 1) < (doubtsVotes() ? 4 : 1);
  }

  RaftStage stage() {
    return stage;
  }

  /** Whether the search has seldom seen a delivery like this one. */
  boolean isRare(Simulation run, Simulation.Sent sent) {
    return deliveries.count(Situation.ofDelivery(run, sent)) < ENOUGH_DELIVERIES;
  }

  /**
   * Plays a move, and remembers where it leads. Empty if no step was taken, or the run has ended.
   */
  Optional<Visit> play(Simulation run, RaftMove move) throws InterruptedException {
    Optional<Simulation.Sent> message = run.messageOf(move);
    if (message.filter(sent -> !stage.tests(run, sent)).isPresent()) {
      return Optional.empty();
    }
    long delivery = message.map(sent -> Situation.ofDelivery(run, sent)).orElse(0L);
    int committed = run.committed().size();
    Optional<Simulation.Played> step = run.play(move);
    if (step.isEmpty() || run.violation().isPresent() || move.kind() == RaftMove.Kind.KILL) {
      return Optional.empty();
    }
    boolean rare = deliveries.add(delivery, 1) < ENOUGH_DELIVERIES;
    long cluster = Situation.ofCluster(run);
    RunArchive archive = archiveOf(run.names().size());
    archive.add(cluster, run);
    archive.add(delivery, run);
    for (PaperDifference omission :
        PaperComparison.omissions(step.get().observed(), stage.topic())) {
      byOmission.computeIfAbsent(omission.rule(), unused -> new RunArchive()).add(cluster, run);
    }
    Set<PaperRule.Topic> topics = EnumSet.noneOf(PaperRule.Topic.class);
    for (PaperDifference difference : compare(step.get())) {
      PaperRule rule = difference.rule();
      byRule.computeIfAbsent(rule, unused -> new RunArchive()).add(cluster + delivery, run);
      if ((rule.severity() == PaperRule.Severity.UNSAFE
              || rule.severity() == PaperRule.Severity.SUSPICIOUS)
          && doubted.add(cluster + delivery)) {
        topics.add(rule.topic());
        doubts++;
      }
    }
    return Optional.of(
        new Visit(
            run.committed().size() > committed,
            rare && step.get().transition().received(ProgramMessage.Type.APPEND_REPLY).isPresent(),
            topics));
  }

  /** Returns the differences of a step, and remembers the earliest example of each broken rule. */
  List<PaperDifference> compare(Simulation.Played step) {
    List<PaperDifference> differences = step.differences(stage);
    for (PaperDifference difference : differences) {
      if (difference.rule().isWarning()) {
        warnings.merge(
            difference.rule(),
            new RaftSearch.Warning(difference, step),
            (known, next) -> next.step().number() < known.step().number() ? next : known);
      }
    }
    return differences;
  }

  private RunArchive archiveOf(int nodes) {
    return bySize.computeIfAbsent(nodes, size -> new RunArchive());
  }

  /** A run of so many nodes that ends in a rare situation. */
  Optional<Simulation> rareRun(int nodes, Random random) {
    return archiveOf(nodes).pick(random);
  }

  /** A run whose last step differs from the paper. Each rule is equally likely. */
  Optional<Simulation> differingRun(Random random) {
    return pick(byRule, random);
  }

  /** A run whose last step leaves work undone, which can stop the progress. */
  Optional<Simulation> omittingRun(Random random) {
    return pick(byOmission, random);
  }

  private static Optional<Simulation> pick(Map<PaperRule, RunArchive> archives, Random random) {
    return archives.isEmpty()
        ? Optional.empty()
        : List.copyOf(archives.values()).get(random.nextInt(archives.size())).pick(random);
  }

  /** Drops all runs and counts, but no warning. */
  void forget() {
    deliveries.clear();
    doubted.clear();
    tempted.clear();
    bySize.clear();
    byRule.clear();
    byOmission.clear();
  }

  List<RaftSearch.Warning> warnings() {
    return List.copyOf(warnings.values());
  }
}
