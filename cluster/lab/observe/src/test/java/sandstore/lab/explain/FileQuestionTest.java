// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.ViewListeners;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.lab.view.Trace;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkState;
import sandstore.proto.Event;
import sandstore.proto.NodeState;
import sandstore.proto.Origin;
import sandstore.proto.Role;

/** The answers about files, and the names that the feed gives to chunks. */
final class FileQuestionTest {
  private final EventFeed feed =
      new EventFeed(ClusterView.EMPTY, EventFold::fold, new ViewListeners());
  private final Trace trace = new Trace();
  private long nanos;

  @AfterEach
  void end() throws InterruptedException {
    feed.finish();
  }

  private void play(Consumer<Trace> story) {
    Trace.each(
        trace, story, (event, after) -> feed.submit(event.toBuilder().setNanos(++nanos).build()));
    feed.settle(Duration.ofMinutes(1));
  }

  private static ChunkId chunk(int upload, int index) {
    return ChunkId.newBuilder().setUpload("%016x".formatted(upload)).setIndex(index).build();
  }

  private void report(int node, Consumer<Event.Builder> kind) {
    Event.Builder event = Event.newBuilder();
    kind.accept(event);
    play(story -> story.node(node, event));
  }

  private void store(int node, String path, ChunkId chunk) {
    report(node, e -> e.getChunkSentBuilder().setId(chunk).setPath(path));
    report(node, e -> e.getChunkStoredBuilder().setId(chunk).setLength(5));
  }

  /** The upload has the number of the entry. */
  private void put(int node, int entry, String path, long version) {
    store(node, path, chunk(entry, 0));
    commit(node, entry, path, version, Origin.WRITTEN, entry);
  }

  /** A file with one chunk of each upload. */
  private void commit(
      int node, long entry, String path, long version, Origin origin, int... uploads) {
    report(
        node,
        e -> {
          var file = e.getFileCommittedBuilder().setIndex(entry).setEtag(entry).setPath(path);
          file.setVersion(version).setOrigin(origin).setLength(5).setChunks(uploads.length);
          for (int upload : uploads) {
            file.addUploads(chunk(upload, 0).getUpload());
          }
        });
  }

  private void rename(int node, long entry, String from, String to, int replaced) {
    report(
        node,
        e ->
            e.getFileRenamedBuilder()
                .setIndex(entry)
                .setFrom(from)
                .setTo(to)
                .setReplaced(replaced));
  }

  private void remove(long entry, String path) {
    report(1, e -> e.getFileRemovedBuilder().setIndex(entry).setPath(path).setFiles(1));
  }

  private Explanation why(String... words) {
    return Questions.ask(List.of(words), feed.log());
  }

  /** The sentence of a new event about this chunk. */
  private String nameOf(ChunkId chunk) {
    report(1, e -> e.getChunkVerifiedBuilder().setId(chunk));
    return EventSentence.of(feed.log().event(feed.log().last()).orElseThrow().event())
        .substring("node1 verified ".length());
  }

  @Test
  void aRenameCanContinueTheNumbersOfItsTarget() {
    put(1, 1, "/a", 1);
    report(
        1,
        e ->
            e.getFileRenamedBuilder()
                .setIndex(2)
                .setFrom("/a")
                .setTo("/b")
                .addRenumbered("/b")
                .addVersions(4));

    assertThat(why("/b").says())
        .startsWith("/b has 5 B in 1 chunk; version 4 was committed by entry 1");
  }

  @Test
  void aRotatedLogKeepsItsOwnChunk() {
    put(1, 1, "/{a}", 1);
    rename(1, 2, "/{a}", "/b", 0);
    put(1, 3, "/{a}", 1);
    commit(2, 1, "/{a}", 1, Origin.WRITTEN, 1); // a late report

    assertThat(why("/b").says())
        .isEqualTo(
            "/b has 5 B in 1 chunk; version 1 was committed by entry 1; entry 2 renamed it, and moved no chunk");
    assertThat(why("/b").details()).containsExactly("chunk 0 of version 1: node1 (written, e2)");
    assertThat(why("/b").chain()).allMatch(line -> line.says().contains("version 1"));
    assertThat(why("/{a}").details()).containsExactly("chunk 0 of version 1: node1 (written, e6)");
    assertThat(nameOf(chunk(1, 0))).isEqualTo("chunk 0 of /b");
    assertThat(nameOf(chunk(3, 0))).isEqualTo("chunk 0 of /{a}");
    assertThat(nameOf(chunk(9, 0))).isEqualTo("chunk 0 of upload 0000000000000009");
  }

  @Test
  void aNameSaysWhereItsLastFileWent() {
    put(1, 1, "/p/f", 1);
    put(1, 2, "/p/g", 1);
    put(1, 3, "/h", 1);
    remove(4, "/p/f");
    rename(1, 5, "/p", "/q", 0);
    remove(6, "/p");
    assertThat(why("/p/f").says()).isEqualTo("/p/f was removed by entry 4");
    assertThat(why("/p/g").says()).isEqualTo("/p/g was renamed to /q/g by entry 5");
    assertThatThrownBy(() -> why("/q/f")).hasMessageContaining("no write");
    assertThat(nameOf(chunk(1, 0))).isEqualTo("chunk 0 of /p/f (removed version 1)");

    rename(1, 7, "/q/g", "/g", 0);
    assertThat(why("/p/g").says()).endsWith("by entry 5; it is now /g");
    rename(1, 8, "/h", "/g", 1);
    assertThat(why("/p/g").says()).endsWith("by entry 5; as /g, it was replaced by entry 8");
    assertThat(why("/g").says()).contains("committed by entry 3");
    assertThat(why("/g").chain()).anyMatch(line -> line.says().endsWith("the file of that name"));
    assertThat(why("chunk", "/g", "0").says()).startsWith("chunk 0 of /g is on node1");
    assertThatThrownBy(() -> why("chunk", "/h", "0")).hasMessage("/h was renamed to /g by entry 8");
    assertThat(nameOf(chunk(2, 0))).isEqualTo("chunk 0 of /g (replaced version 1)");
  }

  @Test
  void anAppendReplacesOnlyTheLastChunk() {
    store(1, "/a", chunk(1, 0));
    store(1, "/a", chunk(1, 1));
    commit(1, 1, "/a", 1, Origin.WRITTEN, 1, 1);
    store(1, "/a", chunk(2, 1));
    commit(1, 2, "/a", 2, Origin.WRITTEN, 1, 2);
    report(1, e -> e.getChunkTrashedBuilder().setId(chunk(1, 1)).setReason("garbage"));
    store(1, "/a", chunk(3, 0));

    assertThat(why("/a").details())
        .containsExactly(
            "chunk 0 of version 2: node1 (written, e2)",
            "chunk 1 of version 2: node1 (written, e7)",
            "chunk 1 of replaced version 1: node1 (in the trash, e9)",
            "chunk 0 in no version: node1 (written, e11)");
    assertThat(why("/a").chain())
        .extracting(Explanation.Citation::says)
        .contains("node1 put chunk 1 of /a (replaced version 1) into its trash: garbage");
  }

  @Test
  void aCopySharesTheChunksAndOutlivesItsSource() {
    put(1, 1, "/a", 1);
    commit(1, 2, "/b", 1, Origin.COPIED, 1);
    assertThat(why("/b").details().get(0)).endsWith("; it also belongs to /a");
    assertThat(nameOf(chunk(1, 0))).isEqualTo("chunk 0 of /a");
    remove(3, "/a");
    assertThat(nameOf(chunk(1, 0))).isEqualTo("chunk 0 of /b");
    assertThat(why("/b").chain())
        .filteredOn(line -> line.event().event().hasChunkStored())
        .singleElement()
        .matches(line -> line.says().contains("chunk 0 of /b (version 1)"));
  }

  @Test
  void oneEntryCanRemoveAPathTwice() {
    put(1, 1, "/k", 1);
    put(1, 2, "/k", 2);
    remove(3, "/k");
    commit(1, 3, "/k", 1, Origin.RESTORED, 1);
    remove(3, "/k");
    assertThat(why("/k").says()).isEqualTo("/k was removed by entry 3");
  }

  @Test
  void aWipedNodeReportsAnEntryAgainWithTheSameIncarnation() {
    put(1, 1, "/k", 1);
    rename(1, 2, "/k", "/k/%self", 0);
    play(story -> story.spawned(1));
    rename(1, 2, "/k", "/k/%self", 0);
    assertThat(why("/k").says()).isEqualTo("/k was renamed to /k/%self by entry 2");
  }

  @Test
  void aReplayedCommitNamesAChunkThatTheLabDamages() {
    commit(1, 1, "/old", 1, Origin.WRITTEN, 1);
    Event.Builder flip = Event.newBuilder();
    flip.getBytesFlippedBuilder().setNode("node1").setFile("chunks/0000000000000001-0-0");
    play(story -> story.lab(flip));
    assertThat(feed.log().event(2).orElseThrow().event().getPath()).isEqualTo("/old");
  }

  @Test
  void theLogOfTheNewestPrimaryDecides() {
    play(story -> story.up("replicated", 2).primary(1, 1, "").appended(1, 1, 1, 1, 1));
    play(story -> story.appended(2, 1, 1, 1, 1));
    put(1, 1, "/a", 1);
    play(story -> story.appended(1, 2, 2, 2, 1));
    put(1, 2, "/a", 2);
    play(story -> story.primary(2, 2, "").appended(1, 3, 3, 3, 1).appended(2, 2, 2, 2, 2));
    rename(1, 3, "/a", "/mine", 0);
    rename(2, 2, "/a", "/theirs", 0);

    assertThat(why("/theirs").says()).contains("version 1 was committed by entry 1");
    assertThat(why("/mine").says()).startsWith("/mine does not exist");
    assertThat(why("/mine").details()).anyMatch(line -> line.startsWith("another node still"));
    assertThat(why("/a").says()).isEqualTo("/a was renamed to /theirs by entry 2");
    assertThat(why("/a").details()).anyMatch(line -> line.startsWith("chunk 0 of lost version 2"));
    assertThat(nameOf(chunk(1, 0))).isEqualTo("chunk 0 of /theirs");
    assertThat(nameOf(chunk(2, 0))).isEqualTo("chunk 0 of /a (lost version 2)");

    play(story -> story.exited(2).primary(1, 3, ""));
    assertThat(why("/mine").says()).contains("version 2 was committed by entry 2");
    assertThat(why("/theirs").says()).startsWith("/theirs does not exist");
    assertThat(nameOf(chunk(2, 0))).isEqualTo("chunk 0 of /mine");
  }

  @Test
  void aSingleNodeUsesAnIndexAgainAfterItHasLostItsEntry() {
    play(story -> story.up("basic", 1));
    put(1, 1, "/a", 1);
    remove(2, "/a");
    var state = NodeState.newBuilder().setTopology("basic").setRole(Role.SINGLE).setLastIndex(1);
    play(story -> story.exited(1).spawned(1).state(1, state.setFirstIndex(1), 1));
    put(1, 2, "/b", 1);

    assertThat(why("/a").says()).startsWith("/a has");
    assertThat(why("/a").chain()).anyMatch(line -> line.says().endsWith("this entry is lost"));
    assertThat(why("/b").says()).startsWith("/b has");
  }

  @Test
  void aSurveyShowsWhatNoEventHasReported() {
    put(1, 5, "/gone", 1);
    put(1, 6, "/bare", 1);
    Event.Builder event = Event.newBuilder();
    var survey = event.getContentsSurveyedBuilder();
    survey.getStampBuilder().setAfterOrder(6).setAppliedIndex(7).addAnswered("node1");
    survey.addFilesBuilder().setPath("/bare").setIndex(6).setVersion(4).addChunks(chunk(6, 0));
    survey
        .addFilesBuilder()
        .setPath("/old")
        .setIndex(2)
        .setVersion(2)
        .setLength(3)
        .addChunks(chunk(2, 0));
    survey.addFilesBuilder().setPath("/empty").setIndex(3).setVersion(2);
    var copy = survey.addChunksBuilder().setId(chunk(2, 0)).addCopiesBuilder();
    copy.setNode("node1").setCondition(ChunkState.Condition.STORED);
    play(story -> story.lab(event));
    rename(1, 8, "/old", "/new", 0);

    assertThat(why("/empty").says()).startsWith("/empty has 0 B in 0 chunks; version 2");
    assertThat(why("/gone").says()).endsWith("by an entry that the lab did not see");
    assertThat(why("/bare").details())
        .containsExactly("chunk 0 of version 4: node1 (missing, by its own list)");
    assertThat(why("/new").says()).startsWith("/new has 3 B in 1 chunk; version 2 was committed");
    assertThat(why("/new").details())
        .containsExactly("chunk 0 of version 2: node1 (stored, by its own list)");
  }
}
