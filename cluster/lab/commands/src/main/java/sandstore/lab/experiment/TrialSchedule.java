// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.lab.statistics.Difference;
import sandstore.lab.syntax.Statement;

/**
 * Orders the trials, so that a machine that warms up or slows down affects all variants alike.
 * Pure.
 *
 * <ul>
 *   <li>Each round has each variant equally often, in an order that the seed shuffles.
 *   <li>The n-th trial of each variant has the same seed.
 *   <li>Variants with the same setup share a cluster. If the setups differ, each one gets a new
 *       cluster in each round, and a round has a block of several trials, because a start takes
 *       longer than most trials.
 * </ul>
 */
final class TrialSchedule {
  private static final int MAX_USUAL_BLOCK = 5;

  /**
   * One trial.
   *
   * @param variant its index in the experiment
   * @param trial counts the trials of the variant, from 1
   * @param cluster trials with the same number share a cluster
   */
  record Slot(int variant, int trial, int round, int cluster, long seed) {}

  private TrialSchedule() {}

  static List<Slot> of(Experiment experiment, int trials, long seed) {
    List<Variant> variants = experiment.variants();
    boolean fresh = experiment.needsNewClusterForEachTrial();
    Map<Object, List<Integer>> bySetup =
        IntStream.range(0, variants.size())
            .boxed()
            .collect(
                Collectors.groupingBy(
                    variant ->
                        fresh
                            ? variant
                            : Experiment.statements(experiment.setup(), variants.get(variant))
                                .map(Statement::source)
                                .toList(),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<List<Integer>> groups = new ArrayList<>(bySetup.values());
    boolean restarts = fresh || groups.size() > 1 || experiment.block() > 0;
    int usual = Ints.constrainToRange(trials / Difference.MIN_PAIRS, 1, MAX_USUAL_BLOCK);
    int block = fresh || !restarts ? 1 : experiment.block() > 0 ? experiment.block() : usual;
    Random random = new Random(seed);
    List<Slot> slots = new ArrayList<>();
    int cluster = 0;
    for (int round = 0; round * block < trials; round++) {
      Collections.shuffle(groups, random);
      for (List<Integer> group : groups) {
        cluster += restarts ? 1 : 0;
        for (int trial = round * block + 1;
            trial <= Math.min(trials, (round + 1) * block);
            trial++) {
          Collections.shuffle(group, random);
          for (int variant : group) {
            slots.add(new Slot(variant, trial, round + 1, cluster, seed + trial - 1));
          }
        }
      }
    }
    return slots;
  }
}
