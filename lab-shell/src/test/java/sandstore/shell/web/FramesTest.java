// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.proto.OperationOk;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;

/** Patches, the history and the broadcast, without a browser. */
final class FramesTest {
  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  @Test
  void aPatchHasOnlyWhatChanged() {
    PageState state = new PageState(0);
    state.append("s", "a", 1, 2);
    state.append("s", "b", Map.of("same", 1, "gone", 2), 2);
    state.takePatch();
    state.append("s", "b", Map.of("same", 1), 2);
    state.append("s", "c", List.of(3), 2);
    assertThat(text(PageJson.line(state.takePatch())))
        .isEqualTo("{\"s\":{\"b\":{\"gone\":null},\"c\":[3],\"a\":null}}\n");
    assertThat(state.takePatch()).isEmpty();
  }

  @Test
  void aViewerThatDoesNotReadGetsTheWholeState() {
    Broadcast broadcast = new Broadcast();
    byte[] whole = {1};
    byte[] batch = {2};
    var reading = broadcast.join(whole);
    var stalled = broadcast.join(new byte[0]);
    for (int i = 0; i < Broadcast.QUEUED_BATCHES; i++) {
      reading.remove();
      broadcast.send(batch, () -> whole);
    }
    assertThat(reading.remove()).isSameAs(batch);
    assertThat(stalled).containsExactly(whole);
  }

  @Test
  void aClassGetsFewerBatchesThanOneViewer() {
    assertThat(PageFeed.batchMillis(30, false))
        .isStrictlyBetween(PageFeed.batchMillis(1, false), PageFeed.batchMillis(1, true));
    assertThat(PageFeed.batchMillis(200, false)).isEqualTo(PageFeed.batchMillis(1, true));
  }

  @Test
  void theOldestMomentsGoFirst() {
    FrameHistory history = new FrameHistory(700_000);
    byte[] noise = new byte[300_000];
    new Random(1).nextBytes(noise);
    for (int n = 1; n <= 5; n++) {
      history.add(n, 10L * n, noise, () -> noise);
    }
    assertThat(history.firstMillis()).isEqualTo(30);
    assertThat(history.find(true, 29)).isEmpty();
    assertThat(history.find(true, 49).orElseThrow().n()).isEqualTo(4);
    assertThat(history.find(false, 5).orElseThrow().t()).isEqualTo(50);
  }

  @Test
  void underLoadEventsShareFramesAndAllAreCounted() {
    List<byte[]> frames = new ArrayList<>();
    FrameWriter writer = new FrameWriter(0, new FrameHistory(1 << 20), frames::add);
    Event ok =
        Event.newBuilder()
            .setNode("client")
            .setOperationOk(OperationOk.getDefaultInstance())
            .build();
    for (int i = 0; i < 30_000; i++) {
      writer.add(new LabEvent(i + 1, i * 100_000L, ok));
    }
    writer.flush();
    assertThat(frames).hasSizeLessThan(2000);
    assertThat(text(PageJson.line(writer.whole())))
        .contains("\"e\":30000", "max 10000", "leftOutAt");
  }

  @Test
  void heartbeatsUpdateTheSectionsTwiceASecondAndOtherEventsAtOnce() throws IOException {
    List<Long> updatedMillis = new ArrayList<>();
    FrameWriter writer =
        new FrameWriter(0, new FrameHistory(1 << 20), frame -> {})
            .with(
                new PageSection() {
                  @Override
                  public void update(PageState state, ClusterView view, long nanos) {
                    updatedMillis.add(state.millis(nanos));
                  }
                });
    Event heartbeat =
        TextFormat.parse("node: 'node1' rpc_sent { to: 'node2' kind: 'Heartbeat' }", Event.class);
    Event commit = TextFormat.parse("node: 'node1' commit_advanced { to: 1 }", Event.class);

    for (int tenth = 0; tenth <= 12; tenth++) {
      writer.add(new LabEvent(tenth + 1, tenth * 100_000_000L, tenth == 7 ? commit : heartbeat));
      writer.flush();
    }

    assertThat(writer.number()).isEqualTo(13);
    assertThat(updatedMillis).containsExactly(0L, 500L, 700L, 1200L);
  }

  @Test
  void aStepThroughThePastPassesOverBookkeeping() throws IOException {
    List<String> frames = new ArrayList<>();
    FrameWriter writer =
        new FrameWriter(0, new FrameHistory(1 << 20), frame -> frames.add(text(frame)));
    for (String event : List.of("orders_obeyed { version: 4 }", "commit_advanced { to: 1 }")) {
      writer.add(
          new LabEvent(
              writer.order() + 1, 0, TextFormat.parse("node: 'node1' " + event, Event.class)));
    }
    assertThat(frames).map(frame -> frame.contains("\"says\"")).containsExactly(false, true);
  }

  @Test
  void aDiskErrorDoesNotShowWhereTheHomeIs() throws IOException {
    Event failed =
        TextFormat.parse(
            "disk_failed { file: '/my home/node1/chunks/a' problem: 'read: /my home/node1/chunks/a: bad' }",
            Event.class);

    Event shown = EventTexts.relativeTo(Path.of("/my home"), new LabEvent(1, 0, failed)).event();

    assertThat(shown.getDiskFailed().getFile()).isEqualTo("node1/chunks/a");
    assertThat(shown.getDiskFailed().getProblem()).isEqualTo("read: node1/chunks/a: bad");
  }

  @Test
  void copiesFromBeforeTheEventsAreUnknown() throws IOException {
    FrameWriter writer = new FrameWriter(0, new FrameHistory(1 << 20), frame -> {});
    for (String event :
        List.of(
            "node: 'lab' node_spawned { node: 'node2' }",
            "node: 'node1' replica_corrupt { id { upload: 'u' } }")) {
      writer.add(new LabEvent(writer.order() + 1, 0, TextFormat.parse(event, Event.class)));
    }
    assertThat(text(PageJson.line(writer.whole()))).contains("{\"node1\":\"!\",\"node2\":\"?\"}");
  }

  @Test
  void chunksAndEntriesKeepTheirReleasedFields() throws IOException {
    FrameWriter writer = new FrameWriter(0, new FrameHistory(1 << 20), frame -> {});
    for (String event :
        List.of(
            "node: 'lab' node_spawned { node: 'node1' }",
            "node: 'node1' chunk_stored { id { upload: 'u' fragment: 1 } }",
            "node: 'node1' chunk_stored { id { upload: 'u' index: 1 fragment: 1 } }",
            "node: 'node1' file_committed { path: '/f' chunks: 2 uploads: 'u' policy { data: 3 parity: 2 } }",
            "node: 'node1' entries_truncated { first: 7 last: 7 terms { first: 7 term: 2 } operations: 'CommitFile /g' }")) {
      writer.add(new LabEvent(writer.order() + 1, 0, TextFormat.parse(event, Event.class)));
    }
    var view = writer.state.whole();
    assertThat(text(PageJson.line(view.get("chunks"))))
        .contains(
            "\"file\":\"/f\"",
            "\"old\":false",
            "\"first\":0",
            "\"last\":1",
            "\"live\":0",
            "\"code\":\"0 of 3+2\"",
            "\"margin\":-3",
            "\"remark\":",
            "\"copies\":");
    assertThat(view.get("struck"))
        .containsEntry(
            "node1", Map.of("firstIndex", 7L, "lastIndex", 7L, "terms", List.of(List.of(7L, 2L))));
    assertThat(text(PageJson.line(view.get("entries"))))
        .contains("\"7/2\":", "\"text\":\"CommitFile /g\"");
  }

  @Test
  void chunksFollowTheirFolder() throws IOException {
    FrameWriter writer = new FrameWriter(0, new FrameHistory(1 << 20), frame -> {});
    List<Object> files = new ArrayList<>();
    for (String event :
        List.of(
            "chunk_stored { id { upload: 'u' } }",
            "file_committed { path: '/a/f' chunks: 1 uploads: 'u' }",
            "file_renamed { from: '/a' to: '/b' }",
            "file_removed { path: '/b' }")) {
      writer.add(
          new LabEvent(
              writer.order() + 1, 0, TextFormat.parse("node: 'node1' " + event, Event.class)));
      writer
          .state
          .whole()
          .getOrDefault("chunks", Map.of())
          .values()
          .forEach(row -> files.add(String.valueOf(((Map<?, ?>) row).get("file"))));
    }
    assertThat(files).containsExactly("(orphan)", "/a/f", "/b/f", "(orphan)");
  }
}
