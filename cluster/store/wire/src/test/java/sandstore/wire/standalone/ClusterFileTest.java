// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterFileTest {
  private static final String TEXT =
      """
      # für die Übung
      cluster = c1
      node2.address = [::1]:7401
      node1.address = host1:7400
      node1.command = ssh -o BatchMode=yes host1 lab node data
      """;

  @TempDir private Path folder;

  private ClusterFile read(String text, Charset charset) throws IOException {
    Files.write(folder.resolve(ClusterFile.NAME), text.getBytes(charset));
    return ClusterFile.read(folder);
  }

  @Test
  void whatItWritesReadsTheSame() throws IOException {
    ClusterFile file = read(TEXT, StandardCharsets.UTF_8);

    assertThat(file.addresses())
        .map(ClusterFile::hostAndPort)
        .containsExactly("host1:7400", "[::1]:7401");
    assertThat(file.nodes().get(0).command()).isEqualTo("ssh -o BatchMode=yes host1 lab node data");
    assertThat(file.nodes())
        .map(node -> file.listenAddress(node).host())
        .containsExactly("0.0.0.0", "::1");
    assertThat(read(file.text(), StandardCharsets.UTF_8)).isEqualTo(file);
  }

  @Test
  void itKeepsTheTimers() throws IOException {
    ClusterFile file =
        read(
            TEXT + "election-timeout-millis = 150 - 300\ndead-after-millis = 5000\nRetry = Fixed\n",
            StandardCharsets.UTF_8);
    assertThat(file.settings().timing().options())
        .isEqualTo(" --election-timeout 150-300ms --dead-after 5000ms --retry fixed");
    assertThat(read(file.text(), StandardCharsets.UTF_8)).isEqualTo(file);
  }

  @Test
  void theWaysInWhichEditorsSaveItChangeNothing() throws IOException {
    ClusterFile clean = read(TEXT, StandardCharsets.UTF_8);
    String edited =
        "\uFEFF"
            + TEXT.replace("cluster = ", "\tCluster=")
                .replace("node1.", "Node1.")
                .replace("\n", " \r\n\r\n");

    for (Charset charset :
        List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      assertThat(read(edited, charset)).as("%s", charset).isEqualTo(clean);
    }
    assertThat(read(TEXT.replaceAll(" = (.*)", " = \"$1\""), StandardCharsets.UTF_8))
        .isEqualTo(clean);
    assertThat(read(TEXT.replaceAll(" = (.*)", " = $1\t# Eva's note"), StandardCharsets.UTF_8))
        .isEqualTo(clean);
    assertThatThrownBy(() -> read(TEXT, StandardCharsets.ISO_8859_1))
        .hasMessageContaining("is not UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicaz = 2               | knows no key replicaz
          replicas = many            | replicas must be a number from 1 to 15, not "many"
          heartbeat-millis = 900     | heartbeat must be 10 to 500 ms here, not 900
          retry = often              | retry must be none, fixed, exponential or jitter
          cluster = c2               | line 6 sets cluster a second time
          node3.zone = zone1         | node3.address = host1:7400
          node3.address = host:70000 | node3.address = host1:7400
          format = 99                | format must be a number
          keys =                     | it needs a line like keys = keys
          just words                 | line 6 is not like key = value
          """)
  void aMistakeIsNamed(String line, String problem) {
    assertThatThrownBy(() -> read(TEXT + line, StandardCharsets.UTF_8))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(ClusterFile.NAME)
        .hasMessageContaining(problem);
  }
}
