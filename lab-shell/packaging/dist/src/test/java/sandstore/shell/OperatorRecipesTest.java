// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import sandstore.OnProcesses;

/**
 * Follows the recipes of {@code cluster/docs/backup.md}, and grows a cluster after it has shrunk.
 */
@Tag("slow")
@Isolated
@OnProcesses
final class OperatorRecipesTest extends JoinedLab {
  @Test
  void theFilesSurviveLostNodesAndALostDeploymentFolder() throws Exception {
    String id = nodes.deploy(2).cluster();
    found(2);
    ok("mkdir /shop; mkdir /empty; put --text tea /shop/order; put --text dot /.hidden");

    ok("get -r / backup; rm -r /shop; rm -r /empty; rm /.hidden; put -r -T backup /");
    assertThat(ok("cat /shop/order; cat /.hidden; ls /")).contains("tea", "dot", "empty");

    ok("wait nodes.all(n, n.files == 2) within 60s; kill node2");
    String rescue = "get -r --stale --at node1 / saved";
    assertThat(ok("why no leader")).contains(rescue);
    ok(rescue + "; down");
    assertThat(scratch.resolve("saved/shop/order")).hasContent("tea");

    // An offline backup, restored into a deployment that has only the cluster's id from the old
    // one.
    for (int number = 1; number <= 2; number++) {
      nodes.verb(number, "quit");
      tar(
          "-cf",
          "node" + number + ".tar",
          "-C",
          nodes.folder.toString(),
          "node" + number + "/data");
    }
    MoreFiles.deleteRecursively(nodes.folder, RecursiveDeleteOption.ALLOW_INSECURE);
    String newId = nodes.deploy(2).cluster();
    nodes.edit(text -> text.replace("cluster = " + newId, "cluster = " + id));
    nodes.deploy(2);
    for (int number = 1; number <= 2; number++) {
      tar("-xf", "node" + number + ".tar", "-C", nodes.folder.toString());
      nodes.startNode(number);
    }
    awaitOk(JOIN);
    awaitReady(2);
    assertThat(ok("cat /shop/order; put --text cake /shop/next")).contains("tea");
  }

  private void tar(String... arguments) throws Exception {
    assertThat(
            new ProcessBuilder(Lists.asList("tar", arguments))
                .directory(scratch.toFile())
                .start()
                .waitFor())
        .isZero();
  }

  @Test
  void aRemovedNodeWaitsUntilItIsDeployedAgain() throws Exception {
    nodes.deploy(1);
    found(1);
    nodes.deploy(2);
    Process first = nodes.startNode(2);
    awaitReady(2);
    ok("member remove node2");
    first.waitFor();

    ok("certs 'the class/keys' --renew all");
    Path folder = nodes.folder.resolve("node2");
    assertThat(nodes.verb(2, "check").output()).contains("was removed");
    assertThat(nodes.run("node", folder.toString(), "check", "--managed").status()).isZero();
    Process restarted = nodes.start("node2", "node", folder.toString(), "--managed");
    await()
        .atMost(BOUND)
        .until(() -> nodes.output("node2").contains("waits until a deployment adds it"));

    nodes.deploy(1);
    nodes.deploy(2);
    awaitReady(2);
    assertThat(restarted.isAlive()).isTrue();
    assertThat(folder.resolve("removed-1/identity")).exists();
  }
}
