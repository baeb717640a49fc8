// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sandstore.lab.eventtext.EventSentence;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkVerified;
import sandstore.proto.Event;
import sandstore.proto.FileCommitted;
import sandstore.proto.FileRenamed;

final class ChunkPathsTest {
  @Test
  void aChunkKeepsTheNameOfItsFileThroughARenameAndALateReport() {
    Event commit =
        Event.newBuilder()
            .setFileCommitted(
                FileCommitted.newBuilder().setIndex(4).setPath("/d/{a}").addUploads("aa"))
            .build();
    Event rename =
        Event.newBuilder()
            .setFileRenamed(FileRenamed.newBuilder().setIndex(5).setFrom("/d").setTo("/e"))
            .build();
    Event read =
        Event.newBuilder()
            .setNode("node2")
            .setChunkVerified(
                ChunkVerified.newBuilder().setId(ChunkId.newBuilder().setUpload("aa")))
            .build();
    assertThat(
            Stream.of(read, commit, read, rename, commit, read)
                .map(new ChunkPaths()::mark)
                .filter(Event::hasChunkVerified)
                .map(EventSentence::of))
        .containsExactly(
            "node2 verified chunk 0 of upload aa",
            "node2 verified chunk 0 of /d/{a}",
            "node2 verified chunk 0 of /e/{a}");
  }
}
