// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.proto.Address;
import sandstore.wire.standalone.ClusterFile;

/** A script stands for the login on a host. It records each start, and each verb that it runs. */
final class StandbySlotTest {
  private static final String HOST =
      """
      echo "login $1" >>calls
      if [ "$1" = next ]; then
        %s
        read -r _ && echo 'which verb?' && read -r verb rest || exit 0
        set -- "$verb"
      fi
      echo "run $1" >>calls
      echo 'state=exited pid=7 status=137 held=yes'
      """;

  @TempDir Path folder;

  private NodeCommand host(String atLogin) throws IOException {
    Files.writeString(folder.resolve("calls"), "");
    Files.writeString(folder.resolve("host.sh"), HOST.formatted(atLogin));
    var address = Address.newBuilder().setNode("node1").setHost("localhost").setPort(7400).build();
    return new NodeCommand(new ClusterFile.Entry(address, "zone1", "sh host.sh", ""), folder);
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(folder.resolve("calls"));
  }

  @Test
  void aVerbRunsOnceAlsoIfTheStandbyIsTooSlow() throws Exception {
    NodeCommand command = host(":");
    try (StandbySlot slot = new StandbySlot()) {
      slot.fill(command, 1);
      slot.fill(command, 1);
      await().until(() -> !calls().isEmpty());
      assertThat(slot.state(command, "kill", "20").status()).isEqualTo(137);
    }
    assertThat(calls()).containsOnlyOnce("login next", "run kill");
  }

  @Test
  void aStandbyThatHasLostItsHostNeverGetsTheVerb() throws Exception {
    NodeCommand command = host("cat >received");
    try (StandbySlot slot = new StandbySlot()) {
      slot.fill(command, 1);
      await().until(() -> Files.exists(folder.resolve("received")));
      assertThat(slot.state(command, "kill", "20").status()).isEqualTo(137);
    }
    assertThat(calls()).containsExactly("login next", "login kill", "run kill");
    assertThat(Files.readString(folder.resolve("received"))).doesNotContain("kill");
  }

  @Test
  void aFailedLoginIsRepeatedOnlyForAnotherProcess() throws Exception {
    NodeCommand command = host("echo $$ >pid.next; mv pid.next pid; exit 255");
    try (StandbySlot slot = new StandbySlot()) {
      slot.fill(command, 1);
      await().until(() -> Files.exists(folder.resolve("pid")));
      long pid = Long.parseLong(Files.readString(folder.resolve("pid")).strip());
      await().until(() -> ProcessHandle.of(pid).isEmpty());
      slot.fill(command, 1);
      slot.fill(command, 1);
      slot.state(command, "kill", "20");
      assertThat(calls()).containsExactly("login next", "login kill", "run kill");
      slot.fill(command, 2);
      await().until(() -> calls().size() == 4);
    }
  }
}
