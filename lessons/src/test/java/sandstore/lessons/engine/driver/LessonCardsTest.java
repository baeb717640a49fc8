// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.card.CardPicture;
import sandstore.lab.reply.CommandResult;
import sandstore.lessons.Learner;

/** A reader in an interface that draws cards. */
@Tag("slow")
final class LessonCardsTest {
  private static final String SUMS =
      """
      ## One
      First.
      <!-- card -->
      Second.
      ```lab
      sample 1 made.bin
      ```
      <!-- card -->
      ```ask id=sum
      One and one?
      a) Two
      b) Three
      right a: true
      right b: false
      because: So it is.
      ```
      ## Two
      Last.
      """;

  @TempDir private Path home;
  private Lab lab;
  private Learner learner;

  private void start(int format, String topology, String body) throws IOException {
    Files.writeString(
        home.resolve("a.md"),
        "---\nformat: %s\nid: a\ntitle: A\ntopology: %s\nconcepts: [a]\nsources: [a]\n---\n%s"
            .formatted(format, topology, body));
    lab = new LocalLab(TestNodes.settings(home));
    learner = new Learner(lab);
    lab.showCards(true);
    lab.runOrThrow("lesson start a.md");
  }

  @AfterEach
  void close() {
    lab.close();
  }

  private Card after(String line) {
    assertThat(lab.run(line, reply -> {})).isEqualTo(CommandResult.OK);
    return lab.card();
  }

  @Test
  void eachCardWaitsForTheReader() throws IOException {
    start(4, "none", SUMS);
    assertThat(LessonSession.folderIn(lab).resolve("made.bin")).doesNotExist();
    List<Card> cards = new ArrayList<>(List.of(lab.card(), after("next")));
    assertThat(LessonSession.folderIn(lab).resolve("made.bin")).exists();
    assertThat(learner.types("a")).isEqualTo("there is no question here");
    Stream.of("next", "b", "next", "next").map(this::after).forEach(cards::add);

    assertThat(cards)
        .extracting(
            card -> card.number() + "/" + card.count() + " " + card.kind() + " " + card.onward())
        .containsExactly(
            "1/6 TEXT next",
            "2/6 TEXT next",
            "3/6 QUESTION ",
            "4/6 VERDICT next",
            "5/6 TEXT next",
            "6/6 END course");
    Card.Judgement verdict = cards.get(3).verdict().orElseThrow();
    assertThat(verdict.headline())
        .isEqualTo("**Not quite.** You said b) Three\n\nIt was **a) Two**");
    assertThat(
            Maps.transformValues(
                verdict.answers().orElseThrow().verdicts(), Card.Judgement::ruling))
        .isEqualTo(
            Map.of("a", Card.Ruling.RIGHT, "b", Card.Ruling.WRONG, "", Card.Ruling.UNGRADED));
    assertThat(after("back; back; back").choices())
        .extracting(Card.Option::chosen)
        .containsExactly(false, true);
  }

  @Test
  void anEarlierCardRunsAndAnswersNothing() throws IOException {
    start(4, "none", SUMS);
    assertThat(learner.types("back")).isEqualTo("this is the first card");
    after("next; next; back; back");
    Files.delete(LessonSession.folderIn(lab).resolve("made.bin"));
    assertThat(after("next").earlier()).isTrue();
    assertThat(learner.types("a")).contains("nothing was answered");
    assertThat(after("task").asks()).isTrue();
    assertThat(LessonSession.folderIn(lab).resolve("made.bin")).doesNotExist();
  }

  @Test
  void thePromptContinuesAtTheCard() throws IOException {
    start(4, "none", SUMS);
    lab.showCards(false);
    assertThat(learner.types("task")).contains("First.").doesNotContain("Second.");
    assertThat(learner.types("next")).contains("Second.", "One and one?");
  }

  @Test
  void aReturningLearnerCanReadEarlierCards() throws IOException {
    start(4, "none", SUMS + "## Three\nMore.\n");
    Card card = after("next; next; a; next; quit; lesson start a.md");
    assertThat(card.number()).isEqualTo(6);
    assertThat(after("back; back").text()).isEqualTo("So it is.");
  }

  @Test
  void aClassSeesItsVotesInTheVerdict() throws IOException {
    start(4, "none", SUMS);
    assertThat(
            after("lesson start a.md --present; next; next; a 3 b 1")
                .verdict()
                .orElseThrow()
                .votes())
        .containsExactly(
            new Card.Votes("a", "Two", 3, true), new Card.Votes("b", "Three", 1, false));
    assertThat(after("lesson reset; next; next; skip").verdict().orElseThrow().headline())
        .isEqualTo("It was **a) Two**");
  }

  @Test
  void inAnOldFormatABlockWaitsForTheEndOfALongText() throws IOException {
    start(
        1, "none", "## One\n" + "Text.\n\n".repeat(6) + "```lab\nsample 1 made.bin\n```\nAfter.\n");
    assertThat(LessonSession.folderIn(lab).resolve("made.bin")).doesNotExist();
    assertThat(after("next").text()).isEqualTo("Text.\n\nText.");
    assertThat(LessonSession.folderIn(lab).resolve("made.bin")).exists();
    assertThat(after("next").text()).isEqualTo("After.");
  }

  @Test
  void aSceneHasMarksAMomentAndOneObservation() throws IOException {
    start(
        4,
        "basic",
        """
        ## One
        <!-- moment: seen('OperationOk', event.kind == 'put') -->
        ```predict id=read
        What is read?
        a) red
        b) blue
        when: seen('OperationOk', event.kind == 'put') && seen('OperationOk', event.kind == 'get')
        right a: seen('OperationOk', event.kind == 'get' && event.shown == 'red')
        right b: false
        because: It was written.
        ```
        ```lab
        put --text red /a
        cat /a
        ```
        ```expect id=was-read
        Watch.
        check read: seen('OperationOk', event.kind == 'get')
        ```
        <!-- mark: node {leader}, file /a -->
        <!-- moment: seen('FileCommitted', true) -->
        Here it was stored.
        """);
    assertThat(after("a").checklist())
        .containsExactly(new Card.Tick(Card.TickState.TICKED, "read"));
    Card verdict = after("next");
    assertThat(verdict.verdict().orElseThrow().evidence()).contains("a read of /a returned", "red");
    assertThat(lab.timeline().orElseThrow().event(verdict.picture().moment()))
        .hasValueSatisfying(
            at -> assertThat(at.event().getOperationOk().getKind()).isEqualTo("put"));
    CardPicture picture = after("next").picture();
    assertThat(picture.marks())
        .extracting(CardMark::words)
        .containsExactly("node node1", "file /a");
    assertThat(
            lab.timeline()
                .orElseThrow()
                .event(picture.moment())
                .orElseThrow()
                .event()
                .hasFileCommitted())
        .isTrue();
    assertThat(after("back; back; back").picture().moment()).isBetween(1L, picture.moment() - 1);
  }

  @Test
  void aNotedAnswerShowsNoMarkdown() throws IOException {
    start(
        4,
        "basic",
        """
        ## One
        ```predict id=first
        Which command stores a file?
        a) `put a`, **at once**
        b) `get`
        when: files > 0
        right a: true
        right b: false
        because: So it is.
        ```
        Last.
        """);
    assertThat(learner.types("a")).contains("noted: a) put a, at once");
  }

  @Test
  void lessonTestReportsAMomentThatNeverComes() throws IOException {
    start(4, "none", "## One\n<!-- moment: files > 0 -->\nHere it was stored.\n");
    assertThat(learner.types("lesson quit; lesson test a.md"))
        .contains("a.md:10: the condition of this moment never became true");
  }

  @Test
  void lessonTestReportsAPredictionThatTheSolutionLeavesUngraded() throws IOException {
    start(
        4,
        "basic",
        """
        ## One
        ```try id=made
        Make /a.
        check made: seen('OperationOk', event.path == '/a')
        step made: mkdir /a
        ```
        ```hint for=made
        1. Use `mkdir`.
        ```
        ```solution for=made
        mkdir /a
        ```
        ```predict id=outcome
        The lesson kills the node, which the task has not planned. Is it dead then?
        a) Yes
        b) No
        when: seen('NodeExited', true)
        right a: !node('node1').alive
        right b: node('node1').alive
        because: So it is.
        ```
        ```lab
        kill node1
        ```
        Last.
        """);
    assertThat(learner.types("lesson quit; lesson test a.md"))
        .contains("a.md:21: the prediction outcome on \"One\" was not graded");
  }

  @Test
  void onlyTheLessonsOwnStopHoldsItsLines() throws IOException {
    start(
        4,
        "basic",
        """
        ## One
        Stopped.
        ```lab
        clock stop
        wait clock == 'stopped'
        ```
        <!-- card -->
        <!-- practice: clock stop -->
        Stop it yourself.
        ```lab
        clock run
        ```
        <!-- card -->
        Waiting.
        ```lab
        wait files == 1 within 60s
        ```
        """);
    assertThat(lab.view().clock().isStopped()).isTrue();
    assertThat(after("next").suggestion()).isEqualTo("clock stop");
    assertThat(after("clock stop").checklist().get(0).state()).isEqualTo(Card.TickState.TICKED);

    var next =
        CompletableFuture.supplyAsync(
            () -> after("next"), task -> new Thread(task, "reader").start());
    await().until(() -> lab.view().clock().isNormal());
    assertThat(after("clock stop").onward()).isEmpty();
    await().until(() -> lab.view().clock().isNormal());
    after("put --text a /a");
    assertThat(next.join().onward()).isEqualTo("next");
  }

  @Test
  void theClockIsStoppedForTheCardThatAsksToRunIt() throws Exception {
    start(
        4,
        "basic",
        """
        ## One
        <!-- practice: clock stop -->
        Stop it.
        <!-- card -->
        <!-- practice: clock run -->
        Start it.
        <!-- card -->
        The end.
        """);

    assertThat(after("next").suggestion()).isEqualTo("clock run");
    assertThat(after("next").text()).isEqualTo("The end.");
    assertThat(lab.view().clock().isNormal()).isTrue();
  }
}
