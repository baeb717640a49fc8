package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.gateway.http.UriText;
import tools.jackson.databind.ObjectMapper;

@Tag("slow")
@OnProcesses
final class PrometheusTest {
  @TempDir static Path folder;
  private static ServedLab lab;

  @BeforeAll
  static void up() {
    lab =
        ServedLab.withElections(
            folder, "up raft; serve s3; s3 mb s3://abc; s3 put s3://abc/k --text a");
  }

  @AfterAll
  static void down() {
    lab.close();
  }

  private static String page(String... headers) throws IOException {
    return lab.api("metrics", "GET", "/metrics", "", headers).body();
  }

  private static List<String> dashboardQueries() throws IOException {
    return new ObjectMapper()
        .readTree(lab.ok("serve metrics --config grafana"))
        .findValuesAsString("expr");
  }

  @Test
  void aPausedNodeIsDownAndTheDashboardStillHasItsMetrics() throws IOException {
    List<String> names =
        Pattern.compile("sandstore_\\w+")
            .matcher(dashboardQueries().toString())
            .results()
            .map(name -> "\n" + name.group())
            .toList();
    String node =
        lab.lab.cluster().orElseThrow().selector().nodes(List.of("follower")).get(0).name();
    lab.ok("pause " + node);

    Awaitility.await()
        .untilAsserted(() ->
            assertThat(page())
                .contains(names)
                .contains(
                    "sandstore_node_up{node=\"" + node + "\"} 0",
                    "sandstore_has_leader 1",
                    "sandstore_problems{problem=\"node_down\",severity=\"degraded\"} 1",
                    "sandstore_problems{problem=\"no_majority\",severity=\"unavailable\"} 0"));
    assertThat(page("accept", "application/openmetrics-text")).endsWith("# EOF\n");
    lab.ok("resume " + node);
  }

  @Test
  void eachSeriesOfS3BeginsAtZero() throws IOException {
    assertThat(page())
        .contains(
            "s3_transferred_bytes_total{operation=\"UploadPart\"} 0",
            "s3_request_duration_seconds_count{operation=\"UploadPart\"} 0");
  }

  @Test
  void prometheusScrapesWhileTheLeaderDies() throws Exception {
    Programs programs = new Programs(folder);
    programs.assumeInstalled("prometheus", "command -v prometheus && command -v promtool");
    Files.writeString(folder.resolve("page"), page());
    programs.awaitSuccess(programs.start("promtool check metrics <page"));
    Files.writeString(
        folder.resolve("prometheus.yml"), lab.ok("serve metrics --config prometheus"));
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Process prometheus =
        programs.start(
            "exec prometheus --config.file=prometheus.yml --storage.tsdb.path=data --web.listen-address=127.0.0.1:"
                + port);
    try {
      awaitResult(port, "sum(sandstore_node_up) == 3 and sum(sandstore_has_leader) == 1");
      String leader = lab.lab.view().leader().orElseThrow().id().name();
      lab.ok("kill " + leader);
      awaitResult(
          port,
          "sum(sandstore_node_up) == 2 and sum(increase(sandstore_leader_changes_total[5m])) > 0");
      dashboardQueries().forEach(query -> awaitResult(port, query));
      lab.ok("start " + leader);
    } finally {
      Programs.stop(prometheus);
    }
  }

  private static void awaitResult(int port, String query) {
    URI address =
        URI.create("http://127.0.0.1:" + port + "/api/v1/query?query=" + UriText.encode(query));
    Awaitility.await(query)
        .ignoreExceptions()
        .until(() ->
            Resources.toString(address.toURL(), StandardCharsets.UTF_8).contains("\"value\""));
  }
}
