package sandstore.node.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.proto.ChunkState;
import sandstore.proto.Event.KindCase;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkKey;

class ChunkStoreTest {
  @TempDir Path home;
  private Bench bench;

  @BeforeEach
  void open() throws IOException {
    bench = new Bench(home.resolve("chunks"));
  }

  @Test
  void whatWasWrittenIsReadWholeAndInParts() {
    for (int length : new int[] {0, 64, 65_535, 65_537, 3_000_000}) {
      ChunkKey key = Bench.key(length / 64);
      byte[] bytes = Bench.bytes(length, length);
      ChunkWriter.Stored stored = bench.put(key, bytes);
      assertThat(stored).isEqualTo(new ChunkWriter.Stored(key, length, Crc32c.of(bytes)));
      assertThat(bench.read(key, 0, length)).isEqualTo(bytes);
      Bench.verify(bench.store, key);
    }
    byte[] large = Bench.bytes(3_000_000, 3_000_000);
    for (int from : new int[] {0, 1, 65_535, 65_536, 1_048_575, 2_999_999}) {
      for (int n : new int[] {1, 2, 65_536, 1_500_000}) {
        int end = Math.min(from + n, large.length);
        assertThat(bench.read(Bench.key(large.length / 64), from, end - from))
            .isEqualTo(Arrays.copyOfRange(large, from, end));
      }
    }
  }

  @Test
  void isForcedThenNamedThenTheFolderForcedThenAcknowledged() {
    bench.disk.trace.clear();
    bench.put(Bench.KEY, Bench.bytes(70_000, 1));
    assertThat(bench.disk.trace)
        .containsExactly(
            "open tmp/00000000000000ab-3-0.1",
            "write tmp/00000000000000ab-3-0.1 70000 at 4096",
            "write tmp/00000000000000ab-3-0.1 4096 at 0",
            "force tmp/00000000000000ab-3-0.1",
            "rename tmp/00000000000000ab-3-0.1 to chunks/00000000000000ab-3-0",
            "forceFolder chunks");
    assertThat(bench.kinds()).containsExactly(KindCase.CHUNK_STARTED, KindCase.CHUNK_STORED);
  }

  @Test
  void aGroupGoesToTheTrashWithOneForceOfEachFolder() {
    bench.put(Bench.key(1), Bench.bytes(10, 1));
    bench.put(Bench.key(2), Bench.bytes(10, 2));
    bench.disk.trace.clear();
    assertThat(bench.store.trash(List.of(Bench.key(1), Bench.key(9), Bench.key(2)), "unused"))
        .isEqualTo(2);
    assertThat(bench.disk.trace)
        .containsExactly(
            "rename chunks/00000000000000ab-1-0 to trash/00000000000000ab-1-0",
            "rename chunks/00000000000000ab-2-0 to trash/00000000000000ab-2-0",
            "forceFolder trash",
            "forceFolder chunks");
    assertThat(bench.kinds()).endsWith(KindCase.CHUNK_TRASHED, KindCase.CHUNK_TRASHED);
  }

  @Test
  void aStartClearsTemporariesAndKeepsTheRest() throws IOException {
    byte[] bytes = Bench.bytes(200_000, 1);
    bench.put(Bench.KEY, bytes);
    ChunkWriter abandoned =
        bench.store.begin(Bench.key(4), 100, ChunkOrigin.written(NodeId.CLIENT));
    Bench.fill(abandoned, Bench.bytes(50, 2));
    assertThat(bench.store.states().stat(Bench.key(4)).getCondition())
        .isEqualTo(ChunkState.Condition.WRITING);

    bench.restart();
    assertThat(bench.disk.list(bench.folder.resolve("tmp"))).isEmpty();
    assertThat(bench.store.states().stat(Bench.key(4)).getCondition())
        .isEqualTo(ChunkState.Condition.MISSING);
    assertThat(bench.state().getChunks()).isEqualTo(1);
    assertThat(bench.state().getChunkBytes()).isEqualTo(200_000);
    assertThat(bench.events).isEmpty();
    ChunkState state = bench.store.states().stat(Bench.KEY);
    assertThat(state.getCondition()).isEqualTo(ChunkState.Condition.STORED);
    assertThat(state.getCrc32C()).isEqualTo(Crc32c.of(bytes));
    assertThat(bench.read(Bench.KEY, 0, 200_000)).isEqualTo(bytes);
  }

  @Test
  void anAbortedChunkLeavesNothing() throws IOException {
    try (ChunkWriter writer =
        bench.store.begin(Bench.KEY, 1000, ChunkOrigin.written(NodeId.CLIENT))) {
      Bench.fill(writer, Bench.bytes(500, 1));
    }
    assertThat(bench.disk.list(bench.folder.resolve("tmp"))).isEmpty();
    assertThat(bench.store.states().list()).isEmpty();
    bench.put(Bench.KEY, Bench.bytes(1000, 1));
  }

  @Test
  void aFrameThatWasDamagedOnItsWayIsNotWritten() {
    byte[] bytes = Bench.bytes(1000, 1);
    try (ChunkWriter writer =
        bench.store.begin(Bench.KEY, 1000, ChunkOrigin.written(NodeId.CLIENT))) {
      assertThatThrownBy(() -> writer.write(0, ByteBuffer.wrap(bytes), Crc32c.of(bytes) + 1))
          .isInstanceOfSatisfying(
              DefiniteFailure.class,
              e -> assertThat(e.code()).isEqualTo(Failure.Code.CHUNK_CORRUPT));
    }
    assertThat(bench.disk.trace).noneMatch(line -> line.startsWith("write"));
    assertThat(bench.store.states().list()).isEmpty();
  }

  @Test
  void framesComeInOrderAndAreAsManyAsAnnounced() {
    byte[] bytes = Bench.bytes(1000, 1);
    refused(
        () -> bench.store.begin(Bench.KEY, -1, ChunkOrigin.written(NodeId.CLIENT)),
        Failure.Code.BAD_REQUEST);
    refused(
        () -> bench.store.begin(Bench.KEY, (64 << 20) + 1, ChunkOrigin.written(NodeId.CLIENT)),
        Failure.Code.BAD_REQUEST);
    try (ChunkWriter gap = bench.store.begin(Bench.KEY, 2000, ChunkOrigin.written(NodeId.CLIENT))) {
      refused(
          () -> gap.write(1, ByteBuffer.wrap(bytes), Crc32c.of(bytes)), Failure.Code.BAD_REQUEST);
    }
    try (ChunkWriter more = bench.store.begin(Bench.KEY, 999, ChunkOrigin.written(NodeId.CLIENT))) {
      refused(
          () -> more.write(0, ByteBuffer.wrap(bytes), Crc32c.of(bytes)), Failure.Code.BAD_REQUEST);
    }
    try (ChunkWriter fewer =
        bench.store.begin(Bench.KEY, 1001, ChunkOrigin.written(NodeId.CLIENT))) {
      Bench.fill(fewer, bytes);
      refused(fewer::finish, Failure.Code.BAD_REQUEST);
    }
    assertThat(bench.store.states().list()).isEmpty();
  }

  @Test
  void theSameBytesMayComeAgainAndOthersMayNot() {
    byte[] bytes = Bench.bytes(100_000, 1);
    bench.put(Bench.KEY, bytes);
    assertThat(bench.put(Bench.KEY, bytes).crc32c()).isEqualTo(Crc32c.of(bytes));
    assertThat(bench.kinds()).containsOnlyOnce(KindCase.CHUNK_STORED);
    refused(() -> bench.put(Bench.KEY, Bench.bytes(100_000, 2)), Failure.Code.ALREADY_EXISTS);
    refused(() -> bench.put(Bench.KEY, Bench.bytes(99_999, 1)), Failure.Code.ALREADY_EXISTS);
    assertThat(bench.read(Bench.KEY, 0, 100_000)).isEqualTo(bytes);
  }

  @Test
  void oneChunkHasOneWriterAtATime() {
    ChunkWriter first = bench.store.begin(Bench.KEY, 10, ChunkOrigin.written(NodeId.CLIENT));
    refused(
        () -> bench.store.begin(Bench.KEY, 10, ChunkOrigin.written(NodeId.CLIENT)),
        Failure.Code.ALREADY_EXISTS);
    first.close();
    bench.store.begin(Bench.KEY, 10, ChunkOrigin.written(NodeId.CLIENT)).close();
  }

  @Test
  void manyWriteAndReadAtOnce() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(8);
    List<Future<?>> work = new ArrayList<>();
    for (int i = 0; i < 64; i++) {
      ChunkKey key = Bench.key(i);
      byte[] bytes = Bench.bytes(300_000 + i, i);
      work.add(
          threads.submit(() -> {
            bench.put(key, bytes);
            assertThat(bench.read(key, 0, bytes.length)).isEqualTo(bytes);
          }));
    }
    for (Future<?> w : work) {
      w.get(30, TimeUnit.SECONDS);
    }
    threads.shutdown();
    assertThat(bench.state().getChunks()).isEqualTo(64);
    assertThat(bench.store.states().list()).hasSize(64);
    assertThat(bench.events.get(bench.events.size() - 1).getChunkStored().getCounts().getChunks())
        .isEqualTo(64);
  }

  @Test
  void aTrashedChunkIsDeletedOnlyAfterItsGraceTime() throws IOException {
    bench.put(Bench.KEY, Bench.bytes(1000, 1));
    try (ChunkReader reader = bench.store.open(Bench.KEY)) {
      assertThat(bench.store.trash(Bench.KEY, "removed by its owner")).isTrue();
      assertThat(reader.read(0, 1000).getData().size()).isEqualTo(1000);
    }
    assertThat(bench.store.trash(Bench.KEY, "again")).isFalse();
    assertThat(bench.store.states().stat(Bench.KEY).getCondition())
        .isEqualTo(ChunkState.Condition.TRASHED);
    assertThat(bench.state().getChunks()).isZero();

    assertThat(bench.store.emptyTrash(1000, Long.MAX_VALUE)).isZero();
    bench.restart();
    bench.now += TimeUnit.MILLISECONDS.toNanos(1000);
    assertThat(bench.store.emptyTrash(1000, Long.MAX_VALUE)).isEqualTo(1);
    assertThat(bench.store.states().stat(Bench.KEY).getCondition())
        .isEqualTo(ChunkState.Condition.MISSING);
    assertThat(bench.events.get(0).getChunkDeleted().getLength()).isEqualTo(1000);
    assertThat(Files.exists(bench.folder.resolve("trash").resolve(Bench.KEY.toString()))).isFalse();
  }

  @Test
  void aTrashAboveItsLimitLosesItsOldestChunksEarly() throws IOException {
    for (int index : List.of(2, 0, 3, 1)) {
      bench.put(Bench.key(index), Bench.bytes(1000, index));
      assertThat(bench.store.trash(Bench.key(index), "unused")).isTrue();
      bench.now++;
    }
    assertThat(bench.store.emptyTrash(60_000, 4000)).isZero();
    assertThat(bench.store.emptyTrash(60_000, 2999)).isEqualTo(2);
    assertThat(bench.store.states().list().map(state -> state.getId().getIndex()))
        .containsExactly(1, 3);

    bench.restart();
    assertThat(bench.store.emptyTrash(60_000, 1000)).isOne();
  }

  @Test
  void aNewChunkDeletesAnOldOneWhileTheTrashIsFarTooLarge() throws IOException {
    long length = ChunkHeader.MAX_LENGTH;
    long fitting = ChunkStore.TRASH_BACKLOG_BYTES / length;
    for (int i = 0; i <= fitting; i++) {
      Path file = bench.folder.resolve("trash").resolve(Bench.key(100 + i).toString());
      try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
        sparse.setLength(ChunkHeader.dataStart(length) + length);
      }
    }
    bench.restart();

    bench.put(Bench.key(1), Bench.bytes(1000, 1));
    bench.put(Bench.key(2), Bench.bytes(1000, 2));

    assertThat(bench.kinds()).containsOnlyOnce(KindCase.CHUNK_DELETED);
    assertThat(bench.store.states().list().count()).isEqualTo(fitting + 2);
  }

  private static void refused(Runnable what, Failure.Code code) {
    assertThatThrownBy(what::run)
        .isInstanceOfSatisfying(DefiniteFailure.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
