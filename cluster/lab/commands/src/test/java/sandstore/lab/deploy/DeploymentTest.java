// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.process.LabHome;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.Token;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.FoundingRecord;

final class DeploymentTest {
  @TempDir private Path scratch;

  private ClusterFile deploy(String platform, Map<String, String> options) throws IOException {
    Deployment.plan(platform, scratch.resolve("d"), options, false).write(UnaryOperator.identity());
    return ClusterFile.read(scratch.resolve("d"));
  }

  @Test
  void aSecondDeploymentKeepsTheFilesOfTheUser() throws IOException {
    deploy("compose", Map.of());
    Path variables = Files.writeString(scratch.resolve("d/.env"), "MINE=1\n");
    Path next = Files.writeString(scratch.resolve("d/compose.yaml.next"), "mine");
    deploy("compose", Map.of("nodes", "4"));
    assertThat(variables).hasContent("MINE=1");
    assertThat(next).hasContent("mine");

    Path own = Files.writeString(scratch.resolve("d/compose.yaml"), "services: {}");
    assertThatThrownBy(() -> deploy("compose", Map.of("nodes", "5")))
        .hasMessageContaining("compose.yaml exists already");
    assertThat(own).hasContent("services: {}");
    assertThat(ClusterFile.read(scratch.resolve("d")).nodes()).hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"compose.yaml", "config/node2/sandstore.cluster", "keys/gateway.https.pem"})
  void anEditedFileStopsADeployment(String name) throws IOException {
    deploy("compose", Map.of());
    Path file = scratch.resolve("d").resolve(name);
    String edited = Files.readString(file) + "# mine\n";
    Files.writeString(file, edited);
    assertThatThrownBy(() -> deploy("compose", Map.of("nodes", "4")))
        .hasMessageContaining(name + " exists already");
    assertThat(file).hasContent(edited);
    assertThat(ClusterFile.read(scratch.resolve("d")).nodes()).hasSize(3);
  }

  @Test
  void commentsInTheClusterFileAreKept() throws IOException {
    Path file = deploy("compose", Map.of()).file();
    String edited = Files.readString(file) + "# mine\n";
    Files.writeString(file, edited);
    deploy("compose", Map.of());
    assertThat(file).hasContent(edited);
    assertThat(deploy("compose", Map.of("nodes", "4")).nodes()).hasSize(4);
    assertThat(file.resolveSibling("sandstore.cluster.edited")).hasContent(edited);
  }

  @Test
  void aDeploymentWithoutRecordsIsUpgraded() throws IOException {
    deploy("compose", Map.of());
    LabHome.removeTree(scratch.resolve("d/.sandstore"));
    assertThat(deploy("compose", Map.of("nodes", "4")).nodes()).hasSize(4);
    assertThat(scratch.resolve("d")).isDirectoryNotContaining("glob:**.edited");
  }

  @Test
  void aSecondDeploymentKeepsIdKeysAndOptions() throws IOException {
    ClusterFile three = deploy("kubernetes", Map.of("namespace", "class", "replicas", "2"));
    String key = Files.readString(three.credentials(NodeId.of(1)).key());
    Token token = three.token();

    ClusterFile five = deploy("kubernetes", Map.of("nodes", "5"));

    assertThat(five.cluster()).isEqualTo(three.cluster());
    assertThat(five.token()).isEqualTo(token);
    assertThat(five.settings().replicas()).isEqualTo(2);
    assertThat(five.credentials(NodeId.of(1)).key()).hasContent(key);
    assertThat(five.nodes().get(4).command()).contains("--namespace class", "node-5");
    assertThatThrownBy(() -> deploy("kubernetes", Map.of("nodes", "3")))
        .hasMessageContaining("fewer nodes");
    assertThatThrownBy(() -> deploy("compose", Map.of()))
        .hasMessageContaining("has a cluster for kubernetes");
  }

  @Test
  void theReplicasRiseOnlyWhenAskedAndNeverFall() throws IOException {
    var unused = deploy("compose", Map.of("nodes", "2"));
    assertThat(deploy("compose", Map.of("nodes", "4")).settings().replicas()).isEqualTo(2);

    assertThatThrownBy(() -> deploy("compose", Map.of("replicas", "5")))
        .hasMessageContaining("5 replicas need 5 nodes");
    assertThat(deploy("compose", Map.of("replicas", "3")).settings().replicas()).isEqualTo(3);
    assertThat(ClusterFile.read(scratch.resolve("d/config/node2")).settings().replicas())
        .isEqualTo(3);

    assertThatThrownBy(() -> deploy("compose", Map.of("replicas", "2")))
        .hasMessageContaining("can only rise");
    assertThat(deploy("compose", Map.of()).settings().replicas()).isEqualTo(3);
  }

  @Test
  void aFoundedClusterStaysInItsNamespace() throws IOException {
    FoundingRecord.beside(deploy("kubernetes", Map.of())).write();

    assertThatThrownBy(() -> deploy("kubernetes", Map.of("namespace", "other")))
        .hasMessageContaining("has its data in the namespace sandstore");
  }

  @Test
  void noPodGetsTheKeyOfTheAuthorityOrOfTheLab() throws IOException {
    Path manifests = deploy("kubernetes", Map.of()).file().resolveSibling("kubernetes.yaml");

    assertThat(Files.readString(manifests))
        .contains("node3.key:", "gateway.key:")
        .doesNotContain("authority.key", "lab.key", "init");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(manifests)))
        .isEqualTo("rw-------");
  }

  @Test
  void aContainerGetsOnlyItsOwnKeyAndTheNamesOfItsPeers() throws IOException {
    ClusterFile inside =
        ClusterFile.read(deploy("compose", Map.of()).file().resolveSibling("config/node2"));

    assertThat(inside.addresses())
        .map(ClusterFile::hostAndPort)
        .containsExactly("node1:7400", "node2:7400", "node3:7400");
    try (Stream<Path> keys = Files.list(inside.keys())) {
      assertThat(keys.map(key -> key.getFileName().toString()))
          .containsExactlyInAnyOrder("authority.pem", "node2.pem", "node2.key", "token");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nomad      | nodes     | 3                | there is no platform nomad
          ssh        | port      | 7400             | needs the host of each node
          ssh        | on        | -oProxyCommand=x | --on cannot be
          ssh        | on        | a;b              | --on cannot be
          compose    | on        | host1            | compose has no option --on
          compose    | nodes     | 16               | --nodes cannot be 16
          compose    | replicas  | 4                | 4 replicas need 4 nodes
          kubernetes | namespace | a b              | --namespace cannot be
          """)
  void aBadOptionWritesNothing(String platform, String option, String value, String problem) {
    assertThatThrownBy(() -> deploy(platform, Map.of(option, value)))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(problem);
    assertThat(scratch).isEmptyDirectory();
  }
}
