// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.statistics.Difference;

final class TrialScheduleTest {
  private static List<TrialSchedule.Slot> slots(String setup, String trial, int trials, long seed) {
    return TrialSchedule.of(
        ExperimentParser.parse(
            "x", "vary n 3 4 5\nvary d 1ms 2ms\n" + setup + "\ntrials 1\nmeasure t: " + trial),
        trials,
        seed);
  }

  @ParameterizedTest
  @CsvSource({
    "up raft, 30, 1",
    "up raft --nodes $n, 6, 6",
    "up raft --nodes $n, 12, 6",
    "up raft --nodes $n, 31, 7",
    "up raft --nodes $n, 1000, 200"
  })
  void eachRoundHasEachVariantWithTheSameSeeds(String setup, int trials, int clustersOfAVariant) {
    List<TrialSchedule.Slot> slots = slots(setup, "slow all <-> all $d", trials, 7);
    assertThat(slots)
        .hasSize(6 * trials)
        .isSortedAccordingTo(Comparator.comparingInt(TrialSchedule.Slot::round));
    var byVariant =
        slots.stream().collect(Collectors.groupingBy(TrialSchedule.Slot::variant)).values();
    assertThat(
            byVariant.stream()
                .map(own ->
                    own.stream()
                        .map(slot -> List.of(slot.round(), slot.trial(), slot.seed()))
                        .toList())
                .distinct())
        .hasSize(1);
    assertThat(byVariant)
        .allSatisfy(own ->
            assertThat(own.stream().map(TrialSchedule.Slot::cluster).distinct())
                .hasSize(clustersOfAVariant));
    assertThat(Iterables.getLast(slots).round()).isGreaterThanOrEqualTo(Difference.MIN_PAIRS);
  }

  @Test
  void theSeedDecidesTheOrder() {
    assertThat(slots("up raft", "ls", 6, 1)).isEqualTo(slots("up raft", "ls", 6, 1));
    assertThat(slots("up raft", "ls", 6, 1).stream().map(TrialSchedule.Slot::variant).toList())
        .isNotEqualTo(
            slots("up raft", "ls", 6, 2).stream().map(TrialSchedule.Slot::variant).toList());
  }

  @Test
  void aTrialThatStartsAClusterOrAJobHasItsOwnCluster() {
    assertThat(slots("", "up raft", 12, 1))
        .map(TrialSchedule.Slot::cluster)
        .doesNotHaveDuplicates();
    assertThat(slots("up raft", "mkdir /a &; wait job 1", 12, 1))
        .map(TrialSchedule.Slot::cluster)
        .doesNotHaveDuplicates();
  }
}
