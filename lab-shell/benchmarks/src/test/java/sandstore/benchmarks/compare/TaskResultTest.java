package sandstore.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.benchmarks.compare.ComparisonRound.Trial;
import sandstore.lab.bench.OperationKind;
import sandstore.lab.reply.JsonLines;

final class TaskResultTest {
  private static final ComparisonTask PUT =
      new ComparisonTask("put 100 MB", OperationKind.PUT, 1, 100_000_000, 1.5);

  @TempDir Path folder;

  /** The third pair met a busy moment: both sides took twice as long, and the ratio stands. */
  @Test
  void aBusyMomentDoesNotMoveTheRatioOfPairs() {
    TaskResult result =
        new TaskResult(
            PUT,
            List.of(new Trial(200e6, 4), new Trial(220e6, 4), new Trial(100e6, 5)),
            List.of(new Trial(100e6, 8), new Trial(100e6, 8), new Trial(50e6, 10)));
    assertThat(result.ratio()).isEqualTo(2);
    assertThat(result.cpuRatio()).isEqualTo(0.5);
    assertThat(result.describe())
        .isEqualTo(
            "put 100 MB                      200.0      100.0 MB/s     2.00 (2.00 .. 2.20)   1.50 |"
                + " 4.00, 8.00 s per GB, 0.50");
    assertThat(JsonLines.fields(result.fields()))
        .containsEntry("ratio", 2.0)
        .containsEntry("wanted", 1.5);
  }

  @Test
  void sidesTakeTurnsAndTheFirstPassDoesNotCount() throws Exception {
    List<String> order = new ArrayList<>();
    ComparisonTask task = new ComparisonTask("create", OperationKind.CREATE, 2, 10, 1);
    ComparisonRound round =
        new ComparisonRound(
            new Canned("a", 8, order),
            new Canned("b", 4, order),
            List.of(new DiskAlone(new BareFiles(folder))),
            noted(order),
            2,
            Duration.ofMinutes(5),
            s -> {});
    List<TaskResult> scores = round.run(List.of(task));
    assertThat(order.subList(order.size() - 6, order.size()))
        .containsExactly("a", "b", "a", "b", "a", "b");
    assertThat(scores).hasSize(1);
    assertThat(scores.get(0).ours()).hasSize(2);
    assertThat(scores.get(0).ratio()).isEqualTo(2, within(1e-9));
  }

  @Test
  void theDiskAloneFollowsAPutAndLeavesNoFile() throws Exception {
    List<String> order = new ArrayList<>();
    var put = new ComparisonTask("put", OperationKind.PUT, 1, BareTask.CHUNK_BYTES, 2);
    var round =
        new ComparisonRound(
            new Canned("a", 1, order),
            new Canned("b", 1, order),
            List.of(new DiskAlone(new BareFiles(folder))),
            noted(order),
            2,
            Duration.ofMinutes(5),
            s -> {});
    List<TaskResult> results = round.run(List.of(put));
    assertThat(results)
        .extracting(r -> r.task().name())
        .containsExactly("put", "the same, disk alone");
    assertThat(results.get(1).ours()).hasSize(2).allMatch(trial -> trial.rate() > 0);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void eachPairOfPutsWaitsUntilTheOldFilesAreDeleted() throws Exception {
    List<String> order = new ArrayList<>();
    var put = new ComparisonTask("put", OperationKind.PUT, 1, 1, 2);
    StoreSide ours = new Canned("a", 1, order);
    StoreSide theirs = new Canned("b", 1, order);

    var unused =
        new ComparisonRound(
                ours, theirs, List.of(), noted(order), 1, Duration.ofMinutes(5), s -> {})
            .run(List.of(put));

    assertThat(String.join(", ", order))
        .endsWith("remove a, remove b, wait, a, b, remove a, remove b, wait, a, b");
  }

  /** Deletions that take no time. Each wait for them is one entry of {@code order}. */
  private static PendingDeletions noted(List<String> order) {
    return new PendingDeletions(
        () -> 0,
        () -> {
          if (!order.get(order.size() - 1).equals("wait")) {
            order.add("wait");
          }
        });
  }

  /** A side that says how fast it was. */
  private record Canned(String name, long operations, List<String> order) implements StoreSide {
    @Override
    public TaskRun run(ComparisonTask task) throws IOException {
      order.add(name);
      return new TaskRun(operations, 15);
    }

    @Override
    public void removeFiles(ComparisonTask put) {
      order.add("remove " + name);
    }

    @Override
    public void killTwoNodes() {}

    @Override
    public Map<String, Long> pids() {
      return Map.of("me", ProcessHandle.current().pid());
    }

    @Override
    public void close() {}
  }
}
