// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.standalone.ClusterFile;

/** Where the nodes are after a second deployment. No test here contacts a host. */
final class HostAssignmentTest {
  @TempDir private Path folder;

  /** Writes the cluster file, and no copy of the lab. */
  private static final class WithoutLab extends SshPlatform {
    @Override
    public void write(ClusterFile file, DeployOptions options) {}
  }

  private String deploy(Map<String, String> options, boolean force) throws IOException {
    Deployment plan = Deployment.plan("ssh", folder, options, force);
    new Deployment(new WithoutLab(), folder, plan.options(), plan.before())
        .write(UnaryOperator.identity());
    return ClusterFile.read(folder).nodes().stream()
        .map(node ->
            node.id().number() + "=" + ClusterFile.hostAndPort(node.address()) + "/" + node.zone())
        .collect(Collectors.joining(" "));
  }

  private void start(String hosts) throws IOException {
    var unused = deploy(Map.of("on", hosts), false);
    Files.createFile(folder.resolve(SshPlatform.STARTED));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a,b,c | c,A,b           | false | 1=a:7400/zone1 2=b:7400/zone2 3=c:7400/zone3
          a,b   | d,b,a           | false | 1=a:7400/zone1 2=b:7400/zone2 3=d:7400/zone3
          a,b,a | b,b,a,a         | false | 1=a:7400/zone1 2=b:7400/zone2 3=a:7401/zone1 4=b:7401/zone2
          a,b,c | a,c             | true  | 1=a:7400/zone1 3=c:7400/zone3
          a,b,c | a,d,c           | true  | 1=a:7400/zone1 3=c:7400/zone3 4=d:7400/zone4
          a,b,c | a,node2=d,c     | true  | 1=a:7400/zone1 2=d:7400/zone2 3=c:7400/zone3
          a,b,c | a,node2=c,c     | true  | 1=a:7400/zone1 2=c:7401/zone3 3=c:7400/zone3
          a,b   | a,node2=bob@b   | true  | 1=a:7400/zone1 2=b:7400/zone2
          a,a,a | a,a             | true  | 1=a:7400/zone1 2=a:7401/zone1
          a,a,a | node1=a,node3=a | true  | 1=a:7400/zone1 3=a:7402/zone1
          """)
  void aNodeKeepsItsHostPortAndZone(String first, String second, boolean force, String expected)
      throws IOException {
    start(first);

    assertThat(deploy(Map.of("on", second), force)).isEqualTo(expected);
    assertThat(deploy(Map.of(), false)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          on   | b,a,c                 | false | --on lacks a, where node3 has its chunks
          on   | a,d,a,c               | false | --on lacks b, where node2 has its chunks
          on   | a,node2=d,a,c         | false | node2 has its data on b, not on d
          on   | a,bob@b,a,c           | true  | node2 has its data on b, not on bob@b
          on   | d,e,f,g               | true  | this cluster is on a,b,a,c
          on   | b,a,c                 | true  | a has several nodes
          on   | node1=a,node1=b,a,c   | true  | names node1 twice
          port | 7500                  | false | listen from port 7400
          """)
  void aMoveThatWasNotAskedForIsRefused(String option, String value, boolean force, String problem)
      throws IOException {
    start("a,b,a,c");
    String before = Files.readString(folder.resolve(ClusterFile.NAME));

    assertThatThrownBy(() -> deploy(Map.of(option, value), force))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(problem);
    assertThat(folder.resolve(ClusterFile.NAME)).hasContent(before);
  }

  @Test
  void aMistypedHostIsCorrectedBeforeTheFirstStart() throws IOException {
    var unused = deploy(Map.of("on", "a,typo,c"), false);

    assertThat(deploy(Map.of("on", "a,b,c", "port", "7500"), false))
        .isEqualTo("1=a:7500/zone1 2=b:7500/zone2 3=c:7500/zone3");
  }

  @Test
  void anEditedPortAndZoneStay() throws IOException {
    start("a,b");
    Path file = folder.resolve(ClusterFile.NAME);
    Files.writeString(
        file, Files.readString(file).replace("b:7400", "b:8000").replace("zone2", "zone7"));

    assertThat(deploy(Map.of("on", "b,a"), false)).isEqualTo("1=a:7400/zone1 2=b:8000/zone7");
  }
}
