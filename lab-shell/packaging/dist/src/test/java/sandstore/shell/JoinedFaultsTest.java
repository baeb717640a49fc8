// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import sandstore.OnProcesses;
import sandstore.client.Call;
import sandstore.lab.IdleShutdown;

/** Faults of disks, lost copies and members, on nodes that {@code lab node} runs. */
@Tag("slow")
@Isolated
@OnProcesses
final class JoinedFaultsTest extends JoinedLab {
  @Test
  void disksFailAndMembersLeaveAndOnlyTheUserGivesUpACopy() throws Exception {
    nodes.deploy(4);
    found(4);
    ok(
        "sample 3MiB; put sample.bin /all --copies 4 --timeout 60s; wait underReplicated == 0 && files == 1 within 120s");

    assertThat(ok("corrupt node2 /all")).contains("node2");
    assertThat(ok("scrub now node2")).containsPattern("1 damaged");
    awaitOk("get /all repaired --from node2");
    assertThat(scratch.resolve("repaired")).hasSameBinaryContentAs(scratch.resolve("sample.bin"));

    ok("put --text last /last --timeout 60s; powerloss all; start all");
    awaitReady(4);
    assertThat(ok("cat /last --timeout 60s")).contains("last");

    ok("put --text only /only --copies 1 --timeout 60s");
    Call call = new Call(Optional.empty(), BOUND, false);
    String holder =
        lab.cluster()
            .orElseThrow()
            .client()
            .manifest("/only", call)
            .getManifest()
            .getChunks(0)
            .getReplicas(0);
    ok("kill " + holder);
    Path data = nodes.folder.resolve(holder).resolve("data");
    Path away = Files.move(data, scratch.resolve("away"));
    ok("wait leader != '' && leader != '%s' within 120s; start %s".formatted(holder, holder));
    awaitText("status", holder + " starting .*only copy of 1 chunk");
    ok("kill " + holder);
    MoreFiles.deleteRecursively(data, RecursiveDeleteOption.ALLOW_INSECURE);
    Files.move(away, data);
    ok("start " + holder);
    awaitReady(4);
    assertThat(ok("cat /only --timeout 60s")).contains("only");

    assertThat(refused("member remove " + holder)).contains("unreadable");
    ok("rm /all --timeout 60s; drain " + holder);
    ok("wait '%s' in drained within 120s; member remove %s".formatted(holder, holder));
    awaitReady(3);
    assertThat(ok("member")).doesNotContainPattern(holder + " +voter");
    assertThat(ok("cat /only --timeout 60s")).contains("only");
  }

  @Test
  @SuppressWarnings("try") // the guard works while it is open
  void theIdleLimitLeavesAJoinedClusterAlone() throws Exception {
    nodes.deploy(1);
    found(1);
    try (IdleShutdown guard = new IdleShutdown(lab, Duration.ofMillis(100))) {
      await().atMost(BOUND).until(() -> lab.idleTime().compareTo(Duration.ofSeconds(1)) > 0);
    }
    assertThat(lab.lifecycle().joined()).isPresent();
    assertThat(nodes.verb(1, "status").output()).startsWith("state=running");
  }
}
