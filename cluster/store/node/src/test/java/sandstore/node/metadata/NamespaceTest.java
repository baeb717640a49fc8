package sandstore.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;

/** What each operation does, as traces. */
class NamespaceTest {
  @Test
  void filesAndFolders() throws Exception {
    Trace.verify("files-and-folders");
  }

  @Test
  void anOverwriteIsAWholeNewVersionAndDiscardsOldChunks() throws Exception {
    Trace.verify("overwrite");
  }

  @Test
  void anAppendKeepsAllButTheLastChunk() throws Exception {
    Trace.verify("append");
  }

  @Test
  void aRemovalIsTombstonedAndItsRetryAnswersTheSame() throws Exception {
    Trace.verify("remove");
  }

  @Test
  void aRenameMovesNoChunkAndReplacesOnlyIfAsked() throws Exception {
    Trace.verify("rename");
  }

  @Test
  void compareAndSetAnswersTheCurrentEtag() throws Exception {
    Trace.verify("compare-and-set");
  }

  @Test
  void garbageIsNeverCommittedAndWhatIsReferencedNeverGarbage() throws Exception {
    Trace.verify("garbage");
  }

  @Test
  void garbageMarksLastOneToTwoHoursOfEntryTime() {
    Trace trace = new Trace();
    trace.run("at 10000000\nmark a-0-0\nat 13600000\nmark b-0-0");
    assertThat(trace.run("show"))
        .isEqualTo(
            """
            /
            garbage, old 000000000000000a-0-0
            garbage 000000000000000b-0-0
            """);
    trace.run("at 17199999\nmark c-0-0");
    assertThat(trace.namespace.isGarbage(Trace.id("a-0-0"))).isTrue();
    trace.run("at 17200000\nmark d-0-0");
    assertThat(trace.namespace.isGarbage(Trace.id("a-0-0"))).isFalse();
    assertThat(trace.namespace.isGarbage(Trace.id("b-0-0"))).isTrue();
    assertThat(trace.namespace.recomputeHash()).isEqualTo(trace.namespace.stateHash());
  }

  @Test
  void readsReturnWhatIsThere() {
    Trace trace = new Trace();
    trace.run(
        """
        open alice 60000
        mkdir /d
        put /d/a a 5
        put /d/b b,b 70000
        mkdir /d/c
        mkdir /d/c/x
        """);
    Namespace n = trace.namespace;
    assertThat(n.files()).isEqualTo(2);
    assertThat(n.folders()).isEqualTo(3);
    assertThat(n.chunks()).isEqualTo(3);
    assertThat(n.stat("/d").getEntries()).isEqualTo(3);
    assertThat(n.stat("/").getFolder()).isTrue();
    assertThat(n.list("/d", null, 0))
        .extracting(FileInfo::getPath)
        .containsExactly("/d/a", "/d/b", "/d/c");
    assertThat(n.list("/d", "a", 1)).extracting(FileInfo::getPath).containsExactly("/d/b");
    assertThat(n.list("/", "", 5)).extracting(FileInfo::getPath).containsExactly("/d");
    assertThat(n.manifest("/d/b").getChunksCount()).isEqualTo(2);
    assertThat(n.manifest("/d/b").getInfo()).isEqualTo(n.stat("/d/b"));
    assertThat(n.isReferenced(Trace.id("b-1-0"))).isTrue();
    assertThat(n.isReferenced(Trace.id("b-2-0"))).isFalse();
    assertThatThrownBy(() -> n.manifest("/d")).hasMessage("is a folder: /d");
    assertThatThrownBy(() -> n.list("/d/a", null, 0)).hasMessage("not a folder: /d/a");
    assertThatThrownBy(() -> n.stat("/d/z")).isInstanceOf(DefiniteFailure.class);
  }

  @Test
  void anEntryIsAppliedOnlyOnce() {
    Trace trace = new Trace();
    trace.run("open alice 60000");
    assertThatThrownBy(() -> trace.namespace.apply(trace.operation("mkdir", "/d"), 1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("entry 1");
  }
}
