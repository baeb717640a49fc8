// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.ChangingFiles;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.record.Recording;
import sandstore.lab.view.CopyState;
import sandstore.lab.view.EntryState;
import sandstore.lab.view.NodeView;
import sandstore.proto.LogItem;
import sandstore.proto.LogRequest;
import sandstore.proto.LogResponse;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.Frame;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.shell.view.storage.ChunkRows;
import sandstore.shell.view.storage.EntryRows;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.Redundancy;

/** At the quiet points of seeded runs, the views show what the disks and the nodes' logs hold. */
@Tag("slow")
final class ViewTruthTest {
  @TempDir Path folder;

  @Test
  void viewsAgreeWithDisksAndLogs() throws IOException {
    play(1);
  }

  @Test
  @Tag("prove")
  void viewsAgreeInAnotherOrderOfSteps() throws IOException {
    play(2);
  }

  private void play(int seed) throws IOException {
    Random random = new Random(seed);
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      lab.runOrThrow(
          "up raft --nodes 4; sample 600KiB data; mkdir /d; put data /d/coded --code 2+1; put data /keep; put --text a /a; put --text b /b");
      await().until(() -> !appended(Moment.live(lab)).isEmpty());
      String follower = "node" + (2 + random.nextInt(3));
      List<String> steps =
          new ArrayList<>(
              List.of(
                  "rm /a",
                  "append --text more /b",
                  "mv /d /e",
                  "cp /keep /copy",
                  "down; up",
                  "corrupt HOLDER /keep; scrub now",
                  "kill " + follower + "; put --text c /c; start " + follower));
      Collections.shuffle(steps, random);
      for (String step : steps) {
        awaitAgreement(lab);
        ChunkRow kept =
            ChunkRows.at(Moment.live(lab)).stream()
                .filter(row -> row.file().equals("/keep"))
                .findFirst()
                .orElseThrow();
        lab.runOrThrow(
            step.replace(
                "HOLDER",
                lab.view()
                    .nodeIds(node -> kept.cell(node.id()).state() == CopyState.STORED)
                    .get(0)
                    .name()));
      }
      awaitAgreement(lab);
      lab.runOrThrow("record run.rec");
      Recording recording = Recording.read(folder.resolve("run.rec"));
      assertThat(ChunkRows.at(Moment.at(recording, recording.last())))
          .isEqualTo(ChunkRows.at(Moment.at(lab.timeline().orElseThrow(), recording.last())))
          .filteredOn(row -> row.owner() == ChunkRow.Owner.FILE)
          .extracting(ChunkRow::file)
          .containsExactlyInAnyOrder("/e/coded", "/keep", "/copy", "/b", "/c");
    }
  }

  @Test
  void eventsNameAnOlderFileWithoutAView() {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      lab.runOrThrow("up raft --nodes 1; put --text a /yesterday; down; up");
      await().until(() -> !lab.view().contents().files().isEmpty());
      lab.runOrThrow("corrupt node1 /yesterday");
      assertThat(lab.timeline().orElseThrow().available().map(at -> EventSentence.of(at.event())))
          .anyMatch(text -> text.endsWith("in a chunk of /yesterday"));
    }
  }

  private static void awaitAgreement(Lab lab) {
    lab.runOrThrow(
        "wait underReplicated == 0 && nodes.all(n, n.appliedIndex == node(leader).lastIndex) within 60s");
    await()
        .untilAsserted(() -> {
          Moment moment = Moment.live(lab);
          Canvas all = draw(moment, "all");
          Canvas chunks = draw(moment, "chunks");
          for (NodeId node : moment.view().nodes().keySet()) {
            Map<String, String> disk = onDisk(lab.home().resolve(node.name()));
            assertThat(shownCopies(all, node)).as("all, %s", node).isEqualTo(disk);
            assertThat(shownCopies(chunks, node)).as("chunks, %s", node).isEqualTo(disk);
            compareLog(
                moment,
                all,
                node,
                lab.cluster()
                    .orElseThrow()
                    .calls()
                    .observe(node)
                    .log(LogRequest.getDefaultInstance()));
          }
        });
  }

  private static Canvas draw(Moment moment, String view) {
    return Frame.draw(new FrameSize(260, 130), moment, ViewOptions.of(view, Theme.DARK), 0);
  }

  /** The sign that each chunk file calls for, by the name of its chunk. */
  private static Map<String, String> onDisk(Path node) {
    Map<String, String> signs = new TreeMap<>();
    try (Stream<Path> files = ChangingFiles.walk(node)) {
      for (Path file :
          files.filter(path -> ChunkKey.isName(path.getFileName().toString())).toList()) {
        ChunkKey key = ChunkKey.parse(file.getFileName().toString());
        if (node.relativize(file).toString().contains("trash")) {
          signs.putIfAbsent(key.whole().toString(), "□");
        } else {
          signs.put(
              key.whole().toString(),
              key.fragment() == 0 ? "■" : new Redundancy(2, 1).label(key.fragment()));
        }
      }
    }
    return signs;
  }

  /** Reads the signs from the cells on which a click selects a chunk of the node. */
  private static Map<String, String> shownCopies(Canvas frame, NodeId node) {
    Map<String, String> signs = new TreeMap<>();
    for (int y = 0; y < frame.height(); y++) {
      for (int x = 0; x < frame.width(); x++) {
        String sign = frame.cellAt(x, y);
        if (frame.targetAt(x, y) instanceof Selection.OfChunk chunk
            && chunk.node().equals(node)
            && (sign.matches("[■□?…▨╳!]")
                || (frame.inkAt(x, y) == Ink.PLAIN
                    && x > 0
                    && (frame.cellAt(x - 1, y) + sign + frame.cellAt(x + 1, y))
                        .matches(" [12P] ")))) {
          signs.put(chunk.chunk(), sign);
        }
      }
    }
    return signs;
  }

  private static void compareLog(Moment moment, Canvas all, NodeId node, LogResponse log) {
    assertThat(log.getItemsList()).isNotEmpty();
    for (LogItem item : log.getItemsList()) {
      assertThat(EntryRows.at(moment))
          .filteredOn(row -> row.has(new Selection.OfEntry(item.getIndex(), item.getTerm())))
          .singleElement()
          .satisfies(row -> {
            assertThat(row.cells()).containsEntry(node, EntryState.COMMITTED);
            assertThat(all.lines())
                .anyMatch(line ->
                    line.startsWith(" " + row.indexes() + " " + row.label(false))
                        && line.matches(".*[ ▐]t" + item.getTerm() + "[ ▌].*"));
            assertThat(row.label(false).toString())
                .endsWith(item.getOperation().getCommitFile().getPath())
                .isNotEqualTo("(no details)");
          });
    }
    String blocks =
        log.getItemsList().stream()
            .map(item -> "▐" + item.getTerm() + "▌")
            .collect(Collectors.joining(" "));
    assertThat(draw(moment, "log").lines())
        .anyMatch(line -> line.contains(node.name()) && line.contains(" " + blocks + "  ·"));
    assertThat(draw(moment, "overview").lines())
        .anyMatch(line ->
            line.matches(
                ".*%s +\\w+ +\\d+ +%s +%s +%s .*"
                    .formatted(
                        node, log.getLastIndex(), log.getCommitIndex(), log.getAppliedIndex())));
    assertThat(draw(moment, "metrics").lines())
        .anyMatch(line -> line.matches(".*" + node + " +0 +0 +0 .*"));
    if (moment.view().hasNode(node, NodeView::leads)) {
      compareEvents(moment, log);
    }
  }

  /**
   * The views of events and messages show the past, so each entry that they name must be in the
   * log.
   */
  private static void compareEvents(Moment moment, LogResponse log) {
    List<String> entries =
        log.getItemsList().stream().map(item -> item.getIndex() + "/" + item.getTerm()).toList();
    assertThat(
            shown(moment, "events", "wrote entry (\\d+) of term (\\d+) ")
                .map(found -> found.group(1) + "/" + found.group(2)))
        .isNotEmpty()
        .isSubsetOf(entries);
    assertThat(appended(moment)).allMatch(index -> index <= log.getLastIndex());
  }

  /** The users' entries that the view of messages shows; there are none after a restart. */
  private static List<Long> appended(Moment moment) {
    return shown(moment, "messages", "append entry (\\d+)")
        .map(found -> Long.parseLong(found.group(1)))
        .toList();
  }

  /** The frame is tall enough for all events since the last entry. */
  private static Stream<MatchResult> shown(Moment moment, String view, String pattern) {
    Canvas frame = Frame.draw(new FrameSize(200, 900), moment, ViewOptions.of(view, Theme.DARK), 0);
    return Pattern.compile(pattern).matcher(String.join("\n", frame.lines())).results();
  }
}
