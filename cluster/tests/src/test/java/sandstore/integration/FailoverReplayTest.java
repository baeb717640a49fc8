package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Splitter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.OnProcesses;
import sandstore.integration.FailoverModel.Replica;
import sandstore.integration.FailoverModel.Write;
import sandstore.lab.health.Problem;
import sandstore.lab.health.ProblemKind;
import sandstore.lab.health.Problems;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Health;

/**
 * Repeats runs of the {@link FailoverModel} on real nodes. After each line, the nodes and the
 * warnings of {@code why} must be as in the model. At the end, the same files must be left.
 */
@Tag("slow")
final class FailoverReplayTest {
  @TempDir private Path folder;
  private final Map<String, Write> files = new HashMap<>();
  private TestLab lab;
  private FailoverModel model;

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void aWipedPrimaryFollowsItsOutdatedBackup() {
    play(2, "kill node2, write node1, hold Replicate, start node2, kill node1, heal, wipe node1");
    assertThat(filesAfterAdvice()).containsExactly("/f0");
  }

  @Test
  void whyNamesTheStartThatKeepsAWriteAndTheOneThatDiscardsIt() {
    play(2, "isolate node2, kill node1, heal, write node2, kill node2");
    assertThat(Problems.of(lab.view()).get(0).withRecommendation())
        .contains("can be lost: node1 can lead without entry 3 of node2", "discards nothing")
        .endsWith("start node2");

    type("start node1");
    Problem warning = Problems.of(lab.view()).get(0);
    assertThat(warning.discards()).isEqualTo("the acknowledged entry 3 of node2");
    lab.ok(Splitter.on('"').splitToList(warning.advice()).get(1));
    assertThat(lab.path("saved/f1")).hasContent("/f1");
  }

  @Tag("prove")
  @Test
  void aWipedNodeDoesNotUseItsForgottenTermAgain() {
    play(
        3,
        "isolate node1, write node2, kill node3, kill node2, wipe node2, heal, start node2, kill node1, write node2");
    assertThat(lab.view().term()).isGreaterThan(FailoverModel.SKIPPED);
    assertThat(filesAfterAdvice()).containsExactly("/f0", "/f2");
  }

  @Tag("prove")
  @OnProcesses
  @ParameterizedTest
  @MethodSource("seeds")
  void randomRunsEndAsInTheModel(int seed) {
    Random random = new Random(seed);
    play(2 + seed % 2, "write node1");
    for (int i = 0; i < 8; i++) {
      // Real nodes can notice the states within a line, and either side can win a race.
      List<String> moves =
          model.moves().stream()
              .filter(line -> !line.matches(".*[;,].*|hold.*"))
              .filter(line ->
                  model.outcomesOf(line).stream().map(FailoverModel::key).distinct().count() == 1)
              .toList();
      type(moves.get(random.nextInt(moves.size())));
      model.moves().stream()
          .filter(line -> line.startsWith("write") && random.nextBoolean())
          .findFirst()
          .ifPresent(this::type);
    }
    assertThat(filesAfterAdvice()).hasSameSizeAs(model.writes());
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 10);
  }

  private void play(int nodes, String lines) {
    lab = new TestLab(folder);
    lab.ok("up replicated --pace slow --nodes " + nodes);
    lab.awaitQuiet();
    model = FailoverSearchTest.model(nodes);
    Splitter.on(", ").split("write node1, " + lines).forEach(this::type);
  }

  private void type(String line) {
    List<FailoverModel> outcomes = model.outcomesOf(line);
    model = outcomes.get(0);
    Replica writer =
        model.replicas.stream()
            .filter(node -> line.equals("write " + node.id))
            .findAny()
            .orElse(null);
    if (writer == null) {
      lab.ok(line);
    } else {
      String path = "/f" + files.size();
      files.put(path, writer.log.get(writer.log.size() - 1));
      lab.ok("put --text %1$s %1$s --timeout 60s --at %2$s".formatted(path, writer.id));
    }
    await(model.lines.toString()).untilAsserted(() -> requireOneOf(outcomes));
  }

  private void requireOneOf(List<FailoverModel> outcomes) {
    ClusterView real = lab.view();
    model =
        outcomes.stream()
            .filter(one -> states(one.view()).equals(states(real)))
            .findFirst()
            .orElse(model);
    assertThat(states(real)).isEqualTo(states(model.view()));
    assertThat(warnings(real)).isEqualTo(warnings(model.view()));
    for (Replica node : model.replicas.stream().filter(Replica::runs).toList()) {
      Map<?, Health> health = real.node(node.id).orElseThrow().health();
      assertThat(model.replicas)
          .as("%s has noticed the line", node.id)
          .allMatch(peer ->
              peer.id.equals(node.id)
                  || (health.get(peer.id) == Health.ALIVE) == model.groupOf(node).contains(peer));
    }
  }

  private static List<String> states(ClusterView view) {
    return view.nodes().values().stream()
        .filter(node -> node.term() > 0)
        .map(node ->
            "%s %s %s %s %s"
                .formatted(
                    node.id(),
                    node.role(),
                    Math.min(node.term(), FailoverModel.SKIPPED),
                    node.sync().getConfirmed(),
                    node.sync().getReplicas().getInSyncList()))
        .toList();
  }

  private static List<ProblemKind> warnings(ClusterView view) {
    return Problems.of(view).stream()
        .map(Problem::kind)
        .filter(kind -> kind == ProblemKind.SPLIT_BRAIN || kind == ProblemKind.UNREPLICATED_WRITES)
        .toList();
  }

  /** Follows the advice until the cluster is whole, and returns the files that can be read. */
  private List<String> filesAfterAdvice() {
    while (!Problems.of(model.view()).isEmpty()) {
      String remedy =
          Problems.of(model.view()).stream()
              .flatMap(one -> one.remedy().stream())
              .findFirst()
              .orElseThrow();
      type(remedy.replaceFirst(",.*", ""));
    }
    List<String> left =
        files.keySet().stream()
            .filter(path -> lab.run("get " + path + " copy").status() == 0)
            .sorted()
            .toList();
    assertThat(left.stream().map(files::get)).containsExactlyInAnyOrderElementsOf(model.writes());
    return left;
  }
}
