package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.wire.NodeId;

/**
 * A command with several targets that ends with status 2 has changed nothing. In each line, a
 * target that is fit comes before one that is not.
 */
@Tag("slow")
@OnProcesses
final class SeveralTargetsTest {
  @TempDir Path folder;

  @Test
  void aCommandChecksAllTargetsFirstOrSaysWhatItDid() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --pace slow; transfer node1");
      files(lab);
      links(lab);
      heldMessages(lab);
      withAPausedNode(lab);
      withADeadNode(lab);
    }
  }

  private static void files(TestLab lab) throws Exception {
    Files.writeString(lab.path("a"), "a");
    Files.createDirectory(lab.path("sub"));
    lab.ok("mkdir /d; mkdir /r1; mkdir /r2");
    refused(lab, "put a missing /d", "there is no file");
    refused(lab, "stat /d/a", "/d/a");

    assertThat(lab.run("put a sub /d").status()).isEqualTo(1);
    assertThat(lab.result("put-files").fields().get("files")).isEqualTo(1);

    failed(lab, "repeat 3 rm /r$i", "run 1, 2");
    refused(lab, "repeat 3 rm /r$i", "(run 1 of 3)");
    lab.ok("mkdir /r1");
    refused(lab, "repeat 2 stat /r$i", "(run 2 of 2)");
  }

  private static void links(TestLab lab) {
    for (String line :
        List.of(
            "cut node1 -> node2,node9",
            "slow node1 -> node2,node9 10ms",
            "lose node1 -> node2,node9 10%",
            "duplicate node1 -> node2,node9 10%",
            "hold AppendEntries node1 -> node2,node9",
            "isolate node2,node9",
            "partition node1 | node2,node9",
            "disk node2,node9 full",
            "skew node2,node9 +5s",
            "powerloss node2,node9",
            "restart node2,node9")) {
      refused(lab, line, "node9");
    }
    lab.ok("skew node2 +1s");
    refused(lab, "heal node2,node9", "node9");
    lab.ok("heal");
  }

  private static void heldMessages(TestLab lab) {
    lab.ok("hold Stat client -> node1; stat /d --at node1 &");
    lab.ok("wait held.exists(h, h.kind == 'Stat') within 30s");
    // Only one node of a pair sends heartbeats while it hears the other one. The cut makes it
    // node3.
    lab.ok("hold MemberHeartbeat node3 -> node2; cut node2 -> node3");
    lab.ok("wait held.exists(h, h.kind == 'MemberHeartbeat') within 30s; pause node3");
    List<Held> held = lab.view().heldMessages().held();

    for (String verb : List.of("deliver", "drop", "dup")) {
      refused(lab, verb + " all", "node3 is paused");
      assertThat(lab.view().heldMessages().held()).as(verb).isEqualTo(held);
    }
    failed(lab, "step 2", "deliver " + held.get(0).id());
    lab.ok("heal");
  }

  private static void withAPausedNode(TestLab lab) {
    refused(lab, "stop node2,node3", "node3 is paused");
    changesOnly(lab, "pause", "node2,node3", "node2");
    changesOnly(lab, "resume", "node1,node2,node3", "node2", "node3");
  }

  private static void withADeadNode(TestLab lab) throws Exception {
    lab.ok("kill node3");
    refused(lab, "wipe node3,node2", "node2 is running");
    assertThat(lab.cluster().isWiped(NodeId.of(3))).isFalse();
    refused(lab, "elect node2,node3", "node3 is not running");
    failed(lab, "snapshot node1,node3", "snapshot node1");
    failed(lab, "scrub now node1,node3", "start the scrub of node1");
    failed(lab, "loglevel node1,node3 debug", "set the level of node1");

    changesOnly(lab, "stop", "node2,node3", "node2");
    changesOnly(lab, "kill", "all", "node1");

    refused(lab, "kill all", "node1 is not running");

    MoreFiles.deleteRecursively(
        lab.path("home").resolve("node2"), RecursiveDeleteOption.ALLOW_INSECURE);
    failed(lab, "start node1,node2", "start node1");
    failed(lab, "restart node1,node2", "kill node1; restart node1");
  }

  private static void refused(TestLab lab, String line, String reason) {
    List<Object> before = state(lab.view());
    CommandResult result = lab.run(line);
    assertThat(result.status()).as("%s: %s", line, result.message()).isEqualTo(2);
    assertThat(result.message()).contains(reason);
    assertThat(state(lab.view())).as(line).isEqualTo(before);
  }

  private static List<Object> state(ClusterView view) {
    return List.of(
        view.nodes().values().stream().map(n -> n.pid() + " " + n.process()).toList(),
        view.elections().size(),
        view.faults(),
        view.nodeFaults(),
        view.heldMessages().rules());
  }

  private static void failed(TestLab lab, String line, String done) {
    CommandResult result = lab.run(line);
    assertThat(result.status()).as("%s: %s", line, result.message()).isEqualTo(1);
    assertThat(result.message()).endsWith("; already done: " + done);
  }

  private static void changesOnly(TestLab lab, String verb, String targets, String... changed) {
    lab.ok(verb + " " + targets);
    assertThat(lab.result(verb).fields().get("nodes")).isEqualTo(List.of(changed));
  }
}
