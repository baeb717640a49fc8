// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.StoreClient;
import sandstore.lab.reply.CommandResult;
import sandstore.proto.CommitFile;
import sandstore.proto.Failure;
import sandstore.proto.OpenSession;
import sandstore.proto.Operation;
import sandstore.proto.Policy;
import sandstore.proto.ProposeRequest;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.chunk.InlinePuts;

/** {@code put -r} and {@code get -r} move several files at once, and say which have arrived. */
@Tag("slow")
final class FolderCopyTest {
  private static final int FILES = 90;

  @TempDir Path folder;

  private static String name(int number) {
    return "d" + number / 10 + "/f" + number % 10;
  }

  private static void writeTree(TestLab lab) throws IOException {
    for (int number = 0; number < FILES; number++) {
      Path file = lab.path("tree/" + name(number));
      Files.createDirectories(file.getParent());
      Files.writeString(file, name(number));
    }
  }

  @Test
  void aTreeComesBackWhole() throws IOException {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      writeTree(lab);
      lab.ok("up raft; put -r tree; get -r /tree back");
      assertThat(lab.result("get-files").fields().get("files")).isEqualTo(FILES);
      assertThat(lab.result("get-files").fields()).doesNotContainKey("copied");
      for (int number = 0; number < FILES; number++) {
        assertThat(lab.path("back/" + name(number))).hasContent(name(number));
      }
    }
  }

  /** The leader stores only plain copies itself, and must not hand out a damaged one. */
  @Test
  void smallFilesFollowThePolicyAndSurviveDamageOnTheLeader()
      throws IOException, InterruptedException {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      writeTree(lab);
      lab.ok("up raft; mkdir /two; policy /two --copies 2; put -r tree/d0 /two; put -r tree/d1 /");
      assertThat(replicas(lab, "/two/d0/f3")).hasSize(2);
      assertThat(replicas(lab, "/d1/f3")).hasSize(3);

      lab.ok("corrupt " + lab.leader() + " /d1/f3; get -r /d1 back");
      assertThat(lab.path("back/f3")).hasContent("d1/f3");
    }
  }

  private static List<String> replicas(TestLab lab, String path) throws InterruptedException {
    return lab.cluster()
        .client()
        .manifest(path, Call.DEFAULT)
        .getManifest()
        .getChunks(0)
        .getReplicasList();
  }

  @Test
  void settleSaysThatTheLeaderDidNotStoreASmallFile() {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1; mkdir /two; policy /two --copies 2");
      StoreClient client = lab.cluster().client();
      Call inline = new Call(Optional.empty(), Duration.ofSeconds(3), false).withInline();
      lab.ok("cut node1 -> client");
      assertThatThrownBy(() ->
              client.putRepeatable(
                  () -> new ByteArrayInputStream(new byte[1]),
                  1,
                  "/two/f",
                  null,
                  Policy.getDefaultInstance(),
                  inline,
                  Progress.NONE))
          .isInstanceOf(UnknownOutcome.class);

      lab.ok("heal; settle");

      assertThat(lab.result("settle").text())
          .singleElement(STRING)
          .endsWith("will not: the leader did not store the bytes of /two/f; put the file again");
      assertThat(lab.run("stat /two/f").status()).isNotZero();
    }
  }

  /** The second folder has a policy, so the leader declines to store the bytes. */
  @Test
  void aWrongInlinePutIsNotADeclinedOneAlsoWhenItIsRepeated() {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft; transfer node1; mkdir /two; policy /two --copies 2");
      var files = lab.cluster().calls().files(NodeId.of(1));
      var open =
          Operation.newBuilder()
              .setOpenSession(OpenSession.newBuilder().setClient("test").setTimeoutMillis(600_000));
      long session =
          lab.cluster()
              .calls()
              .metadata(NodeId.of(1), Duration.ofMinutes(1))
              .propose(ProposeRequest.newBuilder().setOperation(open).build())
              .getResult()
              .getSession();
      var commit = CommitFile.newBuilder().setLength(1).setData(ByteString.copyFromUtf8("x"));
      var operation = Operation.newBuilder().setSession(session);
      var request = ProposeRequest.newBuilder().setRepeated(true);
      var declined =
          request
              .setOperation(operation.setSequence(1).setCommitFile(commit.setPath("/two/f")))
              .build();
      commit.setPath("/f").setSha256(ByteString.copyFromUtf8("short"));
      var wrong = request.setOperation(operation.setSequence(2).setCommitFile(commit)).build();

      for (int attempt = 0; attempt < 2; attempt++) {
        var first = new DefiniteFailure(files.commitFile(declined).getResult().getFailure());
        assertThat(first.code()).isEqualTo(Failure.Code.BAD_REQUEST);
        assertThat(first.failure().getInlineDeclined()).isTrue();
        var second = new DefiniteFailure(files.commitFile(wrong).getResult().getFailure());
        assertThat(second).hasMessage("a SHA-256 has 32 bytes, not 5");
        assertThat(InlinePuts.isDeclined(second)).isFalse();
      }
    }
  }

  @Test
  void aFullQuotaRefusesOnlyTheFilesBeyondIt() throws IOException {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      writeTree(lab);
      lab.ok("up raft; mkdir /few; quota /few --files 4");
      assertThat(lab.run("put -r tree/d0 /few").status()).isEqualTo(1);
      var summary = lab.result("put-files").fields();
      assertThat(summary.get("copied")).asInstanceOf(LIST).hasSize(4);
      assertThat(summary.get("failures")).asInstanceOf(LIST).hasSize(6);
      assertThat(summary.get("failures").toString()).contains("quota").doesNotContain("unknown");
    }
  }

  @Test
  void afterCtrlCEachFileIsStoredOrUnknownOrNotTried() throws IOException {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      writeTree(lab);
      lab.ok("up basic; hold reply CommitFile");
      CompletableFuture<CommandResult> ending = new CompletableFuture<>();
      Thread person =
          new Thread(() -> ending.complete(lab.run("put -r tree --at node1 --timeout 10m")));
      person.start();
      await().until(() -> lab.view().heldMessages().held().size() == 1);
      lab.ok("deliver CommitFile");
      await().until(() -> lab.view().heldMessages().held().size() == 2);
      person.interrupt();

      assertThat(ending.join().status()).as("an unknown outcome").isEqualTo(3);
      var summary = lab.result("put-files").fields();
      assertThat(summary.get("notTried")).isEqualTo(FILES - 3);
      assertThat(summary.get("copied")).asInstanceOf(LIST).containsExactly("/tree/d0/f0");
      assertThat(summary.get("failures").toString())
          .contains("/tree/d0/f1", "/tree/d0/f2", "unknown")
          .doesNotContain("failed");
      lab.ok("cat /tree/d0/f0");
      assertThat(lab.run("stat /tree/d0/f3").status()).isNotZero();
    }
  }
}
