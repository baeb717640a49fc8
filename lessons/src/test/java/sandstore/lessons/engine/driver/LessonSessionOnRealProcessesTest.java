package sandstore.lessons.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.IdleShutdown;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lessons.Learner;

/** A learner and one node: a lesson that replaces its cluster, and leaves nothing behind. */
@Tag("slow")
class LessonSessionOnRealProcessesTest {

  private static final String LESSON =
      """
      ---
      format: 1
      id: restart
      title: Restart
      topology: basic
      concepts: [file]
      sources: [GFS 2.3]
      ---
      # Restart

      ## One

      ```lab
      down
      reset
      up basic
      ```

      ```try id=store
      Store something.
      check stored: seen('FileCommitted', event.path == '/x')
      type stored: put --text x /x
      ```

      ```hint for=store
      1. put --text x /x
      ```

      <details>

      ```solution for=store
      put --text x /x
      ```
      </details>
      """;

  @TempDir Path home;

  @Test
  void afterAnIdleShutdownOnlyAResetGoesOn() throws IOException {
    Files.writeString(home.resolve("restart.md"), LESSON);
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      Learner learner = new Learner(lab);
      learner.types("lesson start restart.md");
      try (IdleShutdown idle = new IdleShutdown(lab, Duration.ofMillis(100))) {
        await().until(() -> lab.cluster().isEmpty());
      }

      assertThat(lab.card().suggestion()).isEqualTo("lesson reset");
      for (String line : List.of("up", "status", "next", "put --text x /x")) {
        assertThat(learner.types(line)).isEqualTo("the lab stopped the lesson's idle cluster");
      }
      assertThat(learner.types("lesson reset")).contains("Store something.");
      assertThat(lab.card().suggestion()).isEqualTo("put --text x /x");
      assertThat(lab.run("put --text x /x", reply -> {})).isEqualTo(CommandResult.OK);
    }
  }

  @Test
  void theLineOfARunningJobIsNotSuggestedAgain() throws IOException {
    String job = "put --text x /x &";
    Files.writeString(
        home.resolve("restart.md"), LESSON.replace("stored: put --text x /x", "stored: " + job));
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      Learner learner = new Learner(lab);
      learner.types("lesson start restart.md");
      learner.types("hold CommitFile client -> node1");
      assertThat(lab.card().suggestion()).isEqualTo(job);

      learner.types(job);
      await().untilAsserted(() -> assertThat(lab.card().suggestion()).isEmpty());

      learner.types("heal");
      await().untilAsserted(() -> assertThat(lab.card().suggestion()).isEqualTo("next"));
    }
  }

  @Test
  void whatItBeginsItAlsoEndsAndTicksComeByThemselves() throws IOException {
    Files.writeString(home.resolve("restart.md"), LESSON);
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      assertThat(lab.run("lesson start restart.md", reply -> {})).isEqualTo(CommandResult.OK);
      assertThat(lab.card().suggestion()).isEqualTo("put --text x /x");
      assertThat(lab.card().checklist()).contains(new Card.Tick(Card.TickState.OPEN, "stored"));

      assertThat(lab.run("put --text x /x", reply -> {})).isEqualTo(CommandResult.OK);
      await()
          .untilAsserted(() ->
              assertThat(lab.card().checklist())
                  .contains(new Card.Tick(Card.TickState.TICKED, "stored")));
      assertThat(lab.card().suggestion()).isEqualTo("next");

      assertThat(lab.run("quit", reply -> {})).isEqualTo(CommandResult.OK);
      assertThat(lab.cluster()).isEmpty();
      assertThat(lab.lifecycle().storedId())
          .as("the cluster that the lesson started itself")
          .isEmpty();
    }
  }

  @Test
  void aScreenThatNamesItsLeaderWaitsForTheElection() throws IOException {
    Files.writeString(
        home.resolve("restart.md"),
        LESSON
            .replace("topology: basic", "topology: raft")
            .replace("down\nreset\nup basic\n```", "wait leader != '' within 30s\n```\n\n## Two")
            .replace("seen('FileCommitted', event.path == '/x')", "start.leader != ''"));
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      lab.runOrThrow("lesson start restart.md; hold PreVote; kill leader; heal; next");
      await()
          .until(() ->
              lab.card().checklist().stream()
                  .anyMatch(tick -> tick.state() == Card.TickState.TICKED));
    }
  }
}
