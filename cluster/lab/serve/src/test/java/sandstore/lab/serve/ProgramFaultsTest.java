// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Joiner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Faults that a tested program meets: how they look, that a seed repeats them, and that the lab
 * cites them.
 */
@Tag("slow")
final class ProgramFaultsTest {
  @TempDir private static Path folder;
  private static ServedLab lab;

  @BeforeAll
  static void start() {
    lab = new ServedLab(folder, "up raft --nodes 1; mkdir /demo; put --text tea /demo/k");
  }

  @AfterAll
  static void stop() {
    lab.close();
  }

  @BeforeEach
  void heal() {
    lab.ok("heal");
  }

  @Test
  void aTcpResetIsNoOrderlyClose() throws IOException {
    lab.ok("inject tcp-reset --count 1; inject reset --count 1");
    assertThatThrownBy(ProgramFaultsTest::head).hasMessage("Connection reset");
    assertThat(head()).isEmpty();
    assertThat(head()).isEqualTo("HTTP/1.1 200");
  }

  @Test
  void aCopyCanFailWithStatus200() throws IOException {
    lab.ok("inject error-in-body");
    ServedLab.Answer copy = lab.s3("PUT", "/demo/copy", "", "x-amz-copy-source", "demo/k");
    assertThat(copy.status()).isEqualTo(200);
    assertThat(copy.body()).contains("<Error><Code>InternalError</Code>");
    assertThat(lab.s3("GET", "/demo/copy", "").status()).isEqualTo(404);
    assertThat(lab.lab.run("inject error-in-body --op PutObject", reply -> {}).status())
        .isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"inject 503 --rate 50%", "inject timeout 1ms; inject 500; lose client -> s3 50%"})
  void aSeedRepeatsItsFaultsAfterOtherRules(String fault) throws IOException {
    List<String> first = outcomes(fault + " --seed 7");
    assertThat(outcomes(fault + " --seed 8")).isNotEqualTo(first);
    assertThat(outcomes(fault + " --seed 7")).isEqualTo(first);
  }

  @Test
  void anotherActiveRuleDoesNotShiftTheChoices() throws IOException {
    assertThat(outcomes("inject 500 --count 3; inject 503 --rate 50%").subList(3, 20))
        .isEqualTo(outcomes("inject 503 --rate 50%").subList(3, 20));
  }

  @Test
  void aQuickRequestCitesTheFaultsOnItsPath() {
    lab.ok("slow s3 -> node1 23ms");
    await()
        .untilAsserted(() -> { // the server only counts quick requests while many arrive
          String id = lab.s3("HEAD", "/demo", "").header("x-amz-request-id");
          assertThat(lab.ok("why request " + id)).containsPattern("s3 -> node1.*23 ms");
        });
  }

  private static List<String> outcomes(String faults) throws IOException {
    lab.ok("heal; " + faults);
    List<String> seen = new ArrayList<>();
    while (seen.size() < 20) {
      seen.add(head());
    }
    return seen;
  }

  /** The start of the answer; empty if the server closes the connection in order. */
  private static String head() throws IOException {
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), lab.server().names().port())) {
      String headers =
          Joiner.on("\r\n").withKeyValueSeparator(": ").join(lab.signed("HEAD", "/demo"));
      socket
          .getOutputStream()
          .write(("HEAD /demo HTTP/1.0\r\n" + headers + "\r\n\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readNBytes(12), UTF_8);
    }
  }
}
