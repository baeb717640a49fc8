package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Sets;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.integration.FailoverModel.Replica;
import sandstore.lab.health.Problem;
import sandstore.lab.health.ProblemKind;
import sandstore.lab.health.ProblemText;
import sandstore.lab.health.Problems;
import sandstore.wire.failover.FailoverPolicy;
import sandstore.wire.failover.HeartbeatState;
import sandstore.wire.failover.InSyncReplicas;

/**
 * Tries every sequence of the moves of a {@link FailoverModel}, after a first write. It checks the
 * promises of topologies.md, and that {@code why} announces each loss.
 */
@Tag("slow")
final class FailoverSearchTest {
  /** Separates the commands of a line, and the nodes of a command. */
  private static final CharMatcher SEPARATOR = CharMatcher.anyOf(";,");

  @ParameterizedTest
  @CsvSource({"2, 8", "3, 5"})
  void eachPromiseHolds(int nodes, int commands) {
    assertThat(search(model(nodes), commands)).as("announced losses").isPositive();
  }

  @Tag("prove")
  @ParameterizedTest
  @CsvSource({"2, 12", "3, 8", "4, 5"})
  void eachPromiseHoldsInLongerRuns(int nodes, int commands) {
    eachPromiseHolds(nodes, commands);
  }

  @Tag("prove")
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5})
  void eachPromiseHoldsInRandomRunsOf25Lines(int nodes) {
    Random random = new Random(nodes);
    for (int run = 0; run < 150_000 / (nodes * nodes * nodes); run++) {
      FailoverModel before = model(nodes).after("write node1");
      while (before.lines.size() <= 25) {
        List<Problem> problems = Problems.of(before.view());
        checkAdvice(before, problems);
        List<String> writes =
            before.moves().stream().filter(line -> line.startsWith("write")).toList();
        List<String> moves = writes.isEmpty() || random.nextInt(3) > 0 ? before.moves() : writes;
        List<FailoverModel> outcomes = before.outcomesOf(moves.get(random.nextInt(moves.size())));
        FailoverModel after = outcomes.get(random.nextInt(outcomes.size()));
        checkPromises(before, after);
        checkAnnouncement(before, problems, after);
        before = after;
      }
    }
  }

  @Test
  void theSearchFindsTheLossOfRelease11() {
    assertThatThrownBy(() -> search(new FailoverModel(2, FailoverSearchTest::releasedRule), 8))
        .hasMessageContaining("a write that every node had is never discarded");
  }

  static FailoverModel model(int nodes) {
    return new FailoverModel(nodes, (policy, present) -> policy.decide(present, List.of()));
  }

  /** The rule of release 1.1 for two nodes, which trusts a wiped node of the newest set. */
  private static FailoverPolicy.Decision releasedRule(
      FailoverPolicy policy, List<HeartbeatState> present) {
    InSyncReplicas newest =
        Collections.max(present.stream().map(HeartbeatState::inSyncReplicas).toList());
    List<HeartbeatState> members = present.stream().filter(node -> newest.has(node.id())).toList();
    Optional<HeartbeatState> longest =
        members.stream()
            .max(
                Comparator.comparing(HeartbeatState::lastView)
                    .thenComparing(HeartbeatState::lastIndex))
            .filter(node -> members.size() == newest.inSync().size());
    Optional<HeartbeatState> next =
        present.stream().filter(HeartbeatState::inSync).findFirst().or(() -> longest);
    return new FailoverPolicy.Decision(next.map(HeartbeatState::id), newest.inSync(), "");
  }

  /** Searches breadth first, so a failure shows a shortest run. Returns the number of losses. */
  private static int search(FailoverModel empty, int commands) {
    Map<String, Integer> shortest = new HashMap<>();
    ListMultimap<Integer, FailoverModel> byLength = ArrayListMultimap.create();
    byLength.put(0, empty.after("write node1"));
    int losses = 0;
    for (int length = 0; length < commands; length++) {
      for (FailoverModel before : byLength.removeAll(length)) {
        List<Problem> problems = Problems.of(before.view());
        checkAdvice(before, problems);
        for (String line : before.moves()) {
          int longer = length + 1 + SEPARATOR.countIn(line);
          for (FailoverModel after :
              longer > commands ? List.<FailoverModel>of() : before.outcomesOf(line)) {
            checkPromises(before, after);
            losses += checkAnnouncement(before, problems, after) ? 1 : 0;
            if (longer < commands && longer < shortest.getOrDefault(after.key(), commands)) {
              shortest.put(after.key(), longer);
              byLength.put(longer, after);
            }
          }
        }
      }
    }
    return losses;
  }

  private static void checkPromises(FailoverModel before, FailoverModel after) {
    require(
        Collections.disjoint(before.stable, after.discarded),
        "a write that every node had is never discarded",
        after);
    require(
        after.silenced || after.discarded.isEmpty(),
        "kills and wipes make no node discard a write",
        after);
    for (Replica node : after.replicas) {
      List<Replica> group = after.groupOf(node);
      long primaries = group.stream().filter(one -> one.primary).count();
      boolean whole = group.size() == after.replicas.size();
      require(!whole || primaries == 1, "all nodes together have one primary", after);
      // Only a newer set of another node can keep an in-sync backup from taking over.
      boolean current =
          node.runs()
              && node.inSync
              && group.stream().noneMatch(one -> one.set.newerThan(node.set));
      require(!current || primaries == 1, "writes continue while an in-sync node runs", after);
      require(
          after.silenced || !node.primary || node.log.containsAll(after.writes()),
          "after kills and wipes, the primary has each write that any disk has",
          after);
    }
  }

  /** Returns whether the last line has destroyed a write, or a copy of it. */
  private static boolean checkAnnouncement(
      FailoverModel before, List<Problem> problems, FailoverModel after) {
    boolean wiped = !Sets.union(after.writes(), after.discarded).containsAll(before.writes());
    require(
        !wiped || has(problems, ProblemKind.UNREPLICATED_WRITES),
        "why announces that a wipe loses a write",
        after);
    require(
        after.discarded.isEmpty() || has(problems, ProblemKind.SPLIT_BRAIN),
        "why announces that a node discards a write",
        after);
    return wiped || !after.discarded.isEmpty();
  }

  private static void checkAdvice(FailoverModel state, List<Problem> problems) {
    require(
        state.silenced || !has(problems, ProblemKind.SPLIT_BRAIN),
        "kills and wipes cause no false alarm",
        state);
    boolean healthy =
        !state.held && state.groupOf(state.replicas.get(0)).size() == state.replicas.size();
    require(healthy == problems.isEmpty(), "only a healthy cluster has no problem", state);
    List<Problem> advised =
        problems.stream().filter(problem -> !problem.remedy().isEmpty()).toList();
    require(healthy || !advised.isEmpty(), "why has a remedy", state);
    for (Problem problem : advised) {
      // A hold only delays the loss.
      String release = problem.discards().isEmpty() ? "" : "; heal holds";
      List<FailoverModel> outcomes =
          state.outcomesOf(String.join("; ", problem.remedy()) + release);
      boolean discards = outcomes.stream().anyMatch(after -> !after.discarded.isEmpty());
      require(
          discards != problem.discards().isEmpty(),
          "a remedy says whether it discards a write",
          state);
    }
  }

  private static boolean has(List<Problem> problems, ProblemKind kind) {
    return problems.stream().anyMatch(problem -> problem.kind() == kind);
  }

  private static void require(boolean holds, String promise, FailoverModel state) {
    if (!holds) {
      List<String> why = ProblemText.lines(Problems.of(state.view()));
      throw new AssertionError(
          promise + ", but not after " + state.lines + "\n" + String.join("\n", why));
    }
  }
}
