// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.client.Sandstore;
import sandstore.lab.Lab;
import sandstore.lab.Lab.Workspaces;
import sandstore.lab.LocalLab;
import sandstore.lab.attach.AttachServer;
import sandstore.lab.attach.AttachedLab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.Subscription;
import sandstore.lab.process.LabHome;
import sandstore.lessons.Learner;

/** A lesson has its own cluster, beside that of the user. */
@Tag("slow")
class LessonWorkspaceTest {
  private static final String LESSON =
      """
      ---
      format: 1
      id: store
      title: Store
      topology: basic
      concepts: [file]
      sources: [GFS 2.3]
      ---
      # Store

      ## One

      ```lab
      down
      reset
      up basic
      ```

      ```try id=store
      Store something.
      check stored: seen('FileCommitted', event.path == '/mine')
      ```

      ```hint for=store
      1. put --text lesson /mine
      ```
      """;
  private static final String FINISH = "put --text lesson /mine; wait term > 0; next";

  @TempDir Path folder;
  private Lab lab;
  private Learner user;

  @BeforeEach
  void openLab() throws IOException {
    Files.writeString(folder.resolve("store.md"), LESSON);
    lab = new LocalLab(TestNodes.settings(folder));
    user = new Learner(lab);
  }

  @AfterEach
  void closeLab() {
    lab.close();
  }

  @Test
  void aLessonLeavesTheUsersClusterAsItIs() throws Exception {
    lab.runOrThrow("up basic; put --text user /mine; slow client -> node1 1ms");
    Cluster own = lab.cluster().orElseThrow();

    assertThat(user.types("lesson start store.md")).contains("yours stays as it is");
    assertThat(user.types("cat /mine")).doesNotContain("user");
    lab.runOrThrow("put --text lesson /mine; kill all");
    try (Sandstore program = Sandstore.builder().connect(lab.home())) {
      assertThat(program.stat("/mine").getLength()).isEqualTo("user".length());
    }
    assertThat(user.types("lesson quit")).contains(Workspaces.BACK);

    assertThat(lab.cluster()).containsSame(own);
    assertThat(own.faults().config().getRulesCount()).isOne();
    assertThat(user.types("cat /mine")).isEqualTo("user");
    assertThat(LabHome.trials(lab.home())).isEmptyDirectory();
  }

  @Test
  void aJobStaysWithTheClusterOnWhichItBegan() {
    lab.runOrThrow("up basic; hold Propose client -> node1");
    lab.runOrThrow("repeat 3 mkdir /job$i &");
    Lab own = lab.workspaces().own();

    lab.runOrThrow("lesson start store.md");
    own.runOrThrow("heal");
    await().until(() -> !own.jobs().running());

    assertThat(user.types("ls /")).doesNotContain("job");
    assertThat(user.types("lesson quit; ls /")).contains("job1", "job2", "job3");
  }

  @Test
  void terminalsGetTheEventsOfTheClusterInFrontOnly() {
    List<String> committed = new CopyOnWriteArrayList<>();
    Subscription listening =
        lab.listen((event, view) -> {
          if (event.event().hasFileCommitted()) {
            committed.add(event.event().getFileCommitted().getPath());
          }
        });
    try (listening) {
      lab.runOrThrow("up basic; lesson start store.md");
      lab.workspaces().own().runOrThrow("put --text x /behind");
      lab.runOrThrow("put --text x /during; lesson quit; put --text x /after");
      await().untilAsserted(() -> assertThat(committed).containsExactly("/during", "/after"));
    }
  }

  @Test
  void anAttachedTerminalReturnsToTheUsersCluster() throws Exception {
    lab.runOrThrow("up basic; put --text a /a; put --text b /b");
    new AttachServer(lab).open();
    try (AttachedLab attached = AttachedLab.connect(lab.home(), folder, true)) {
      lab.runOrThrow("lesson start store.md");
      await().until(() -> hasFiles(attached, 0));
      lab.runOrThrow("lesson quit");
      await().until(() -> hasFiles(attached, 2));
      lab.runOrThrow("put --text c /c");
      await().until(() -> hasFiles(attached, 3));

      assertThat(attached.run("ls /; stat /a; cat /a", reply -> {}).status()).isZero();
    }
  }

  private static boolean hasFiles(AttachedLab attached, int files) {
    return attached.view().nodes().values().stream().anyMatch(node -> node.files() == files);
  }

  @Test
  void aLessonHasItsOwnS3Server() {
    lab.runOrThrow("up basic; serve s3 --port 0; s3 mb s3://mine; lesson start store.md");
    lab.runOrThrow("serve s3; s3 mb s3://lesson");
    lab.workspaces().own().runOrThrow("s3 put s3://mine/backup --text user");
    assertThat(user.types("ls /")).contains("lesson").doesNotContain("mine");

    assertThat(user.types("lesson quit; s3 get s3://mine/backup")).contains("user");
    assertThat(user.types("ls /")).doesNotContain("lesson");
  }

  @Test
  void afterTheEndOfALessonAScriptReachesTheUsersCluster() {
    lab.runOrThrow("up basic; put --text user /mine; lesson start store.md");
    assertThat(user.types(FINISH)).contains(Workspaces.BACK);
    assertThat(user.types("cat /mine")).isEqualTo("user");
  }

  @Test
  void thePictureKeepsTheLastCardUntilItClosesOrAFileIsRead() {
    lab.runOrThrow("up basic; put --text user /mine");
    for (Runnable leave : List.<Runnable>of(() -> lab.showCards(false), () -> user.types("ls"))) {
      lab.runOrThrow("lesson start store.md --again; put --text lesson /mine");
      lab.showCards(true);
      await().until(() -> user.types("next") != null && !LessonSession.isUnfinished(lab));

      assertThat(user.types("put --text click /mine")).contains("keeps no files");
      assertThat(lab.position()).isNotEmpty();
      leave.run();
      assertThat(lab.position()).isEmpty();
      lab.showCards(false);
      assertThat(user.types("cat /mine")).isEqualTo("user");
    }
  }

  @Test
  void aFinishedLessonTakesNoFileThatItWouldDelete() {
    lab.runOrThrow("lesson start store.md; " + FINISH);
    assertThat(user.types("cat /mine")).isEqualTo("lesson");
    assertThat(user.types("put --text thesis /thesis")).contains("keeps no files");

    lab.runOrThrow("up basic; put --text thesis /thesis; lesson start store.md --again");
    assertThat(user.types("lesson quit; cat /thesis")).endsWith("thesis");
  }

  @Test
  void aSuggestedLineReachesOnlyTheLessonsFiles() throws IOException {
    Path thesis = Files.writeString(folder.resolve("thesis.txt"), "mine");
    Path secret = Files.writeString(folder.resolve("secret.txt"), "mine");
    String offers = "type stored: get /thesis.txt\ntype stored: put secret.txt /mine\n";
    Files.writeString(
        folder.resolve("store.md"), LESSON.replace("check stored", offers + "check stored"));
    lab.runOrThrow("lesson start store.md; put --text lesson /thesis.txt");

    lab.runOrThrow("get /thesis.txt");
    assertThat(thesis).hasContent("mine");
    assertThat(LessonSession.folderIn(lab).resolve("thesis.txt")).hasContent("lesson");
    assertThat(lab.run("put secret.txt /mine", reply -> {}).status()).isEqualTo(2);
    assertThat(user.types("put " + secret + " /chosen; cat /chosen")).endsWith("mine");
  }

  @Test
  void aClusterThatAReleasedLessonLeftIsTheUsers() throws IOException {
    lab.runOrThrow("up basic; put --text thesis /thesis; down");
    Files.writeString(
        lab.home().resolve("lessons.txt"),
        "# How far you are in the lessons\nat store 1\ncluster "
            + lab.lifecycle().storedId().orElseThrow());

    lab.runOrThrow("lesson start store.md; lesson quit; up");
    assertThat(user.types("cat /thesis")).isEqualTo("thesis");
  }
}
