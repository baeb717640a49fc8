// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.card.CardPicture;
import sandstore.lab.card.CardPosition;
import sandstore.lab.card.CardSketch;
import sandstore.lessons.card.CardLines;
import sandstore.proto.HeldFate;
import sandstore.shell.view.combined.CardMarks;
import sandstore.shell.view.combined.CombinedView;
import sandstore.shell.view.combined.SketchPicture;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Theme;

/** The picture beside a card, in the eleven rows that the longest card leaves at 80x24. */
final class MarkedPictureTest {
  private static final int ROWS = 11;
  private static final Path GOLDEN =
      Path.of("src/test/resources/sandstore/shell/view/beside-a-card.txt");

  private record Setting(Scene scene, String parts, String marks) {
    Card card() {
      Splitter commas = Splitter.on(", ").omitEmptyStrings();
      return Card.builder(Card.Kind.TEXT)
          .where(new CardPosition("test", "1/1"))
          .picture(
              new CardPicture(
                  "",
                  commas
                      .splitToStream(parts)
                      .map(word -> CardPicture.Part.named(word).orElseThrow())
                      .collect(Collectors.toSet()),
                  Optional.empty(),
                  commas
                      .splitToStream(marks)
                      .map(words -> CardMark.parse(words).orElseThrow())
                      .toList(),
                  0))
          .build();
    }
  }

  private static List<Setting> settings() {
    return List.of(
        new Setting(Stories.election(), "nodes", "node node3"),
        new Setting(Stories.calm(), "nodes, logs", "entry 2, node client"),
        new Setting(
            Stories.calm().after(60_000),
            "nodes, messages",
            "message node1 node2, message node3 node1"),
        new Setting(Stories.partition(), "nodes, logs", "entry 5 on node3, entry 6 on node4"),
        new Setting(Stories.held(), "messages, logs", "message node1 node5, entry 5, node node2"),
        new Setting(
            Scene.of(3)
                .held(7, 1, "client", "node1", true)
                .released(7, 1, "client", "node1", true, HeldFate.DROPPED),
            "messages",
            "message node1 client"),
        new Setting(
            Stories.stopped(9), "nodes, messages", "message node1 node2, message node1 node9"),
        new Setting(Stories.crowd(7), "nodes", "node node7, message node5 node2"),
        new Setting(coded().killed("node2"), "chunks", "chunk /big 3, node node4"),
        new Setting(
            Scene.five().inSites().surveyed(1, 150),
            "nodes, chunks",
            "file /photos/summer-2024-00077.jpg"),
        new Setting(Stories.stopped(3), "nodes", ""),
        new Setting(inZones(), "chunks", "file /copy7"),
        new Setting(
            Scene.of(3)
                .reports("lab", "load_measured { attempts: 9 ok: 9 }")
                .reports("lab", "load_measured { attempts: 40 retrying: 20 }"),
            "",
            ""));
  }

  /** A file of five chunks with the code 3+2, on seven nodes. */
  private static Scene coded() {
    StringBuilder file = new StringBuilder();
    StringBuilder chunks = new StringBuilder();
    for (int index = 0; index < 5; index++) {
      String id = "{ upload: 'u' index: " + index + " }";
      file.append(" chunks " + id);
      chunks.append(" chunks { data: 3 parity: 2 id " + id);
      for (int n = 1; n <= 5; n++) {
        chunks.append(
            " listed: 'node%1$s' copies { node: 'node%1$s' condition: STORED fragment: %1$s }"
                .formatted(n));
      }
      chunks.append(" }");
    }
    return Scene.of(7)
        .reports(
            "lab",
            "contents_surveyed { stamp { after_order: 1 node: 'node1' } files { path: '/big' %s } %s }"
                .formatted(file, chunks));
  }

  /** Thirty files share one chunk, in three zones. */
  private static Scene inZones() {
    Scene scene = Scene.of(6);
    for (int n = 1; n <= 6; n++) {
      scene.reports(
          "node" + n,
          "node_state { upto_sequence: 2 topology: 'raft' role: %s term: 1 leader: 'node1' zone: 'zone%s' }"
              .formatted(n == 1 ? "LEADER" : "FOLLOWER", (n - 1) % 3 + 1));
    }
    scene.stored("/copy0", "u", 5, List.of("node1", "node2", "node3"));
    IntStream.range(1, 30).forEach(n -> scene.linked("/copy" + n, "u", 5L + n));
    return scene;
  }

  private static Canvas draw(Scene scene, Card card, int width, int rows) {
    Canvas canvas = new Canvas(width, rows);
    new CombinedView()
        .draw(
            canvas,
            scene.now(),
            ViewOptions.of("all", Theme.MONO)
                .with(ViewOptions.Flag.GUIDED, true)
                .showing("", card));
    return canvas;
  }

  private static String text(Canvas canvas) {
    return String.join("\n", canvas.lines()).stripTrailing();
  }

  @Test
  void looksAsItDid() throws IOException {
    String drawn =
        settings().stream()
            .map(one ->
                "# show [%s] mark [%s]\n%s\n"
                    .formatted(one.parts, one.marks, text(draw(one.scene, one.card(), 80, ROWS))))
            .collect(Collectors.joining("\n"));
    if ("write".equals(System.getProperty("golden"))) {
      Files.writeString(GOLDEN, drawn);
    }
    assertThat(drawn).isEqualTo(Files.readString(GOLDEN));
  }

  @Test
  void aTaskWithHeldMessagesMarksNoSentMessageBeforeItsFirstStep() {
    Scene scene = Scene.of(3).sent(7, "node1", "node2", "RequestVote", 2).holds("AppendEntries");
    Card text = new Setting(scene, "messages", "message node1 node2").card();
    for (Card.TickState state : List.of(Card.TickState.OPEN, Card.TickState.TICKED)) {
      Card task =
          Card.builder(Card.Kind.TASK)
              .where(new CardPosition("test", "1/1"))
              .picture(text.picture())
              .checklist(List.of(new Card.Tick(state, "node2 has the entry")))
              .build();

      assertThat(CardMarks.missing(draw(scene, task, 80, ROWS), text))
          .hasSize(state == Card.TickState.OPEN ? 1 : 0);
    }
  }

  @Test
  void eachMarkIsVisibleFromElevenRowsOn() {
    for (Setting one : settings()) {
      for (int rows = 0; rows < 30; rows++) {
        Canvas canvas = draw(one.scene, one.card(), rows < 20 ? 80 : 140, rows);
        if (rows >= ROWS) {
          assertThat(CardMarks.missing(canvas.inAscii(), one.card())).as(text(canvas)).isEmpty();
        }
      }
    }
  }

  @Test
  void anObjectThatDoesNotExistOrIsCoveredIsMissing() {
    Setting one =
        new Setting(
            Stories.calm(), "nodes", "node node1, entry 99, chunk /a.txt 1, message node4 node5");
    Canvas canvas = draw(one.scene, one.card(), 80, ROWS);
    assertThat(CardMarks.missing(canvas, one.card()))
        .map(CardMark::words)
        .containsExactly("entry 99", "chunk /a.txt 1", "message node4 node5");
    canvas.fill(' ', Ink.PLAIN);
    assertThat(CardMarks.missing(canvas, one.card())).hasSize(4);
  }

  @Test
  void anOpenQuestionHidesWhatFollowsFromTheFaults() {
    Scene scene =
        coded()
            .partition(
                List.of("node1", "node2"), List.of("node3", "node4", "node5", "node6", "node7"));
    Card statement = new Setting(scene, "nodes, chunks", "file /big").card();
    assertThat(text(draw(scene, statement, 140, 27))).contains("quorum", "needed", "majority");
    Card question =
        statement.toBuilder()
            .kind(Card.Kind.QUESTION)
            .where(new CardPosition("test", "1/1").asking())
            .build();
    assertThat(text(draw(scene, question, 140, 27)))
        .contains("node1 leads", "║")
        .doesNotContain("quorum", "needed", "majority", "unreadable");
  }

  @Test
  void theNodesKeepTheirRowsWhateverHappens() {
    for (Setting one : settings()) {
      for (int rows = 4; rows < 30; rows++) {
        Canvas canvas = draw(one.scene, one.card(), 80, rows);
        assertThat(
                IntStream.range(0, rows)
                    .filter(y -> canvas.targetAt(4, y) instanceof Selection.OfNode))
            .as(text(canvas))
            .containsExactly(1, 2, 3);
        assertThat(canvas.overprints()).as(text(canvas)).isEmpty();
      }
    }
  }

  @Test
  void aCardThatNamesOnlyTheNodesShowsTheMessages() {
    Setting one = new Setting(Stories.election(), "nodes", "");
    assertThat(text(draw(one.scene, one.card(), 80, ROWS))).contains(" Messages ", "for node3");
  }

  @Test
  void anOutcomeOfAnEarlierCardSaysSo() {
    Scene scene = Stories.calm();
    ViewOptions options =
        ViewOptions.of("all", Theme.MONO).showing("", new Setting(scene, "nodes", "").card());
    Canvas canvas = new Canvas(80, ROWS);
    new CombinedView().draw(canvas, scene.now(), options.cardSince(scene.now().nowNanos() + 1));
    assertThat(canvas.lines().get(3)).contains("earlier: OK");
  }

  @Test
  void eachQuestionOfTheDrillAndItsVerdictFit(@TempDir Path home) {
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      lab.showCards(true);
      lab.runOrThrow("drill --seed 3");
      for (int i = 0; i < 80; i++) {
        Card card = lab.card();
        CardSketch sketch = card.picture().sketch().orElseThrow();
        Canvas canvas = new Canvas(80, ROWS);
        SketchPicture.draw(canvas, sketch);
        assertThat(card.kind()).isEqualTo(i % 2 == 0 ? Card.Kind.QUESTION : Card.Kind.VERDICT);
        assertThat(CardLines.fits(card)).as("%s", card).isTrue();
        assertThat(text(canvas))
            .contains(sketch.logs().stream().map(CardSketch.LogStrip::label).toList())
            .doesNotContain("…");
        lab.runOrThrow(card.asks() ? "answer b" : card.onward());
      }
    }
  }

  @Test
  void aTaskThatHasNotBegunMarksNoOldMessage() {
    Scene scene =
        Scene.of(3)
            .holds("CommitFile")
            .held(7, 1, "client", "node1", true)
            .released(7, 1, "client", "node1", true, HeldFate.DROPPED);
    for (Card.TickState first : List.of(Card.TickState.OPEN, Card.TickState.TICKED)) {
      Card task =
          new Setting(scene, "messages", "message node1 client")
              .card().toBuilder()
                  .kind(Card.Kind.TASK)
                  .checklist(List.of(new Card.Tick(first, "reply held")))
                  .build();
      assertThat(text(draw(scene, task, 80, ROWS)).lines())
          .filteredOn(line -> line.contains("╳"))
          .singleElement()
          .matches(line -> line.startsWith("»") == (first == Card.TickState.TICKED));
    }
  }

  @Test
  void aWriteThatABackupRefusesIsDrawnAsRefused() {
    String call = "id: 7 to: 'node3' kind: 'Replicate'";
    Scene scene =
        Scene.of(3)
            .reports(
                "node1",
                "rpc_sent { " + call + " detail { term: 1 previous_index: 8 entries: 1 } }")
            .reports("node1", "rpc_answered { " + call + " detail { term: 2 } }");
    Card card = new Setting(scene, "messages", "message node1 node3").card();
    assertThat(text(draw(scene, card, 80, ROWS))).containsPattern("◀╌+ refused ╌");
  }
}
