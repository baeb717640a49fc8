package sandstore.lab.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.settings.TopologyKind;

/** Schedules are made of a seed, before anything happens. */
final class SchedulePlannerTest {
  private static final double SECONDS = 15;

  private static Schedule of(long seed) {
    List<String> kinds = SchedulePlanner.sample(seed, Nemesis.fitting(TopologyKind.RAFT, 5), 4);
    return new SchedulePlanner(TopologyKind.RAFT, 5, SECONDS, 1).plan(seed, kinds);
  }

  @Test
  void oneSeedIsOneSchedule() {
    assertThat(of(7)).isEqualTo(of(7)).isNotEqualTo(of(8));
  }

  @Test
  void eachScheduleHasThreeKindsOfFaultsAndAllOfThemTogetherHaveEveryKind() {
    Set<String> all = new TreeSet<>();
    for (long seed = 1; seed <= 20; seed++) {
      Set<String> kinds = new TreeSet<>();
      of(seed).steps().forEach(s -> kinds.add(s.nemesis()));
      assertThat(kinds).as("kinds of seed %d", seed).hasSizeGreaterThanOrEqualTo(3);
      all.addAll(kinds);
    }
    assertThat(all).containsExactlyInAnyOrderElementsOf(Nemesis.fitting(TopologyKind.RAFT, 5));
  }

  @Test
  void nothingLastsLongerThanTheScheduleAndNoTwoFaultsOfOneKindOfThingOverlap() {
    for (long seed = 1; seed <= 500; seed++) {
      List<ScheduleStep> steps = of(seed).steps();
      for (int i = 0; i < steps.size(); i++) {
        ScheduleStep a = steps.get(i);
        assertThat(a.until()).as("seed %d: %s", seed, a).isLessThanOrEqualTo(SECONDS + 0.02);
        for (ScheduleStep b : steps.subList(i + 1, steps.size())) {
          boolean same = a.target() == b.target();
          boolean apart = a.until() <= b.at() || b.until() <= a.at();
          assertThat(!same || apart).as("seed %d: %s and %s", seed, a, b).isTrue();
        }
      }
    }
  }

  @Test
  void everyLineIsOneOfTheCommandLanguageThatAReplayTakes() {
    for (long seed = 1; seed <= 200; seed++) {
      Schedule schedule = of(seed);
      assertThat(Schedule.parse(schedule.json())).isEqualTo(schedule);
      for (ScheduleStep step : schedule.steps()) {
        step.begin().forEach(l -> assertThat(CommandLineParser.parse(l)).hasSize(1));
        step.end().forEach(l -> assertThat(CommandLineParser.parse(l)).hasSize(1));
      }
    }
    for (TopologyKind topology : List.of(TopologyKind.RAFT, TopologyKind.REPLICATED)) {
      ScriptedSchedules.all(1, topology)
          .forEach(s -> assertThat(Schedule.parse(s.json())).isEqualTo(s));
    }
  }

  @Test
  void aScheduleOfAStrangerRunsNothingElse() {
    for (String line : List.of("down", "reset", "kill node1; reset", "get /x /etc/passwd")) {
      String text =
          of(1).json().replaceFirst("\"begin\" : \\[ \"[^\"]*\"", "\"begin\" : [ \"" + line + "\"");
      assertThat(text).contains(line);
      assertThatThrownBy(() -> Schedule.parse(text))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("is not allowed");
    }
    assertThatThrownBy(() -> Schedule.parse("[]")).isInstanceOf(UsageException.class);
    assertThatThrownBy(() -> Schedule.parse("nonsense")).isInstanceOf(UsageException.class);
    assertThatThrownBy(() -> Schedule.parse("{\"version\":1,\"seconds\":-1,\"nemeses\":[]}"))
        .isInstanceOf(UsageException.class);
    assertThatThrownBy(() ->
            Schedule.parse(
                of(1).json().replaceFirst("\"nemesis\" : \"[a-z-]*\"", "\"nemesis\" : \"x\"")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("there is no nemesis x");
  }

  @Test
  void theClockIsPlannedOnlyOnRequestAndAlwaysRunsAgain() {
    assertThat(Nemesis.fitting(TopologyKind.RAFT, 5)).doesNotContain(ClockFaults.NAME);
    Schedule schedule =
        new SchedulePlanner(TopologyKind.RAFT, 3, 300, 1).plan(1, List.of(ClockFaults.NAME));
    assertThat(Schedule.parse(schedule.json())).isEqualTo(schedule);
    assertThat(schedule.steps())
        .allMatch(step -> step.end().equals(List.of("clock run")))
        .flatMap(ScheduleStep::begin)
        .contains("clock stop", "clock next", "clock run 1/100");
  }
}
