// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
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
  private final Multiset<Long> deliveries = HashMultiset.create();
  private final Map<Integer, RunArchive> bySize = new HashMap<>();
  private final Map<PaperRule, RunArchive> byRule = new EnumMap<>(PaperRule.class);
  private final Map<PaperRule, RaftSearch.Warning> warnings = new EnumMap<>(PaperRule.class);

  SearchGuide(RaftStage stage) {
    this.stage = stage;
  }

  /** Whether the search has seldom seen a delivery like this one. */
  boolean isRare(Simulation run, Simulation.Sent sent) {
    return deliveries.count(Situation.ofDelivery(run, sent)) < ENOUGH_DELIVERIES;
  }

  /** Plays a move, and remembers where it leads. */
  Optional<Simulation.Played> play(Simulation run, RaftMove move) throws InterruptedException {
    long delivery = run.messageOf(move).map(sent -> Situation.ofDelivery(run, sent)).orElse(0L);
    Optional<Simulation.Played> step = run.play(move);
    if (step.isPresent() && run.violation().isEmpty() && move.kind() != RaftMove.Kind.KILL) {
      deliveries.add(delivery);
      long cluster = Situation.ofCluster(run);
      RunArchive archive = archiveOf(run.names().size());
      archive.add(cluster, run);
      archive.add(delivery, run);
      for (PaperDifference difference : compare(step.get())) {
        byRule
            .computeIfAbsent(difference.rule(), rule -> new RunArchive())
            .add(cluster + delivery, run);
      }
    }
    return step;
  }

  /** Returns the differences of a step, and remembers the earliest example of each broken rule. */
  List<PaperDifference> compare(Simulation.Played step) {
    List<PaperDifference> differences = step.differences(stage);
    for (PaperDifference difference : differences) {
      if (difference.rule().severity() == PaperRule.Severity.BROKEN) {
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
    return byRule.isEmpty()
        ? Optional.empty()
        : List.copyOf(byRule.values()).get(random.nextInt(byRule.size())).pick(random);
  }

  /** Drops all runs and counts, but no warning. */
  void forget() {
    deliveries.clear();
    bySize.clear();
    byRule.clear();
  }

  List<RaftSearch.Warning> warnings() {
    return List.copyOf(warnings.values());
  }
}
