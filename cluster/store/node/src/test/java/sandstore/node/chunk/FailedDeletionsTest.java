package sandstore.node.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.proto.ChunkState;
import sandstore.proto.Event.KindCase;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;

final class FailedDeletionsTest {
  private static final ChunkKey KEY = Bench.KEY;
  private final byte[] bytes = Bench.bytes(100, 1);
  private final Bench bench;

  FailedDeletionsTest(@TempDir Path home) throws IOException {
    bench = new Bench(home.resolve("chunks"));
    bench.put(KEY, bytes);
  }

  private void damage() {
    assertThatThrownBy(() -> bench.store.verifier().check(KEY, 1, 1))
        .isInstanceOf(DefiniteFailure.class);
  }

  private void repairWhileThisFails(String operation) {
    damage();
    bench.put(KEY, bytes);
    bench.disk.failing = operation;
    assertThatThrownBy(() -> bench.store.repaired(KEY, "node2"))
        .isInstanceOf(DefiniteFailure.class);
    bench.disk.failing = "";
  }

  @Test
  void aFileThatStaysInTheTrashBlocksNoOtherAndGoesLater() throws IOException {
    bench.put(Bench.key(8), bytes);
    assertThat(bench.store.trash(List.of(KEY, Bench.key(8)), "test")).isEqualTo(2);
    bench.disk.failing = "delete trash/" + KEY;
    assertThatThrownBy(() -> bench.store.emptyTrash(0, 0)).isInstanceOf(DefiniteFailure.class);

    assertThat(bench.store.emptyTrash(0, 0)).isEqualTo(1);
    assertThatThrownBy(bench.store::retryDeletions).isInstanceOf(IOException.class);
    assertThat(bench.store.states().list().map(ChunkState::getCondition))
        .containsExactly(ChunkState.Condition.TRASHED);

    bench.disk.failing = "";
    bench.store.retryDeletions();
    assertThat(bench.folder.resolve("trash")).isEmptyDirectory();
    assertThat(bench.store.states().list()).isEmpty();
    assertThat(bench.kinds()).containsOnlyOnce(KindCase.DISK_FAILED);
  }

  @Test
  void damagedCopiesThatStayAfterARepairGoLater() throws IOException {
    damage();
    bench.put(KEY, bytes);
    repairWhileThisFails("delete quarantine/" + KEY + "~1");
    assertThat(bench.state().getCorruptChunks())
        .isPositive()
        .isEqualTo(ChunksOnDisk.in(bench.folder).quarantined());

    bench.store.retryDeletions();
    assertThat(bench.folder.resolve("quarantine")).isEmptyDirectory();
    assertThat(bench.state().getCorruptChunks()).isZero();
    assertThat(bench.kinds()).containsOnlyOnce(KindCase.REPLICA_REPAIRED);
  }

  @Test
  void damagedCopiesStayIfTheNewReplicaIsDamagedToo() throws IOException {
    repairWhileThisFails("delete");
    damage();

    bench.store.retryDeletions();
    assertThat(ChunksOnDisk.in(bench.folder).quarantined()).isEqualTo(2);
  }

  @Test
  void aReplicaThatWentMissingIsNotReportedAsRepaired() throws IOException {
    repairWhileThisFails("delete");
    Files.delete(bench.file(KEY));
    assertThatThrownBy(() -> bench.store.open(KEY)).isInstanceOf(DefiniteFailure.class);

    bench.store.retryDeletions();
    assertThat(bench.store.quarantined()).containsExactly(KEY);
    assertThat(bench.kinds()).doesNotContain(KindCase.REPLICA_REPAIRED);
  }

  @Test
  void theFileOfACancelledWriteGoesLater() throws IOException {
    ChunkWriter writer = bench.store.begin(Bench.key(8), 100, ChunkOrigin.written(NodeId.CLIENT));
    bench.disk.failing = "delete";
    writer.close();
    assertThatThrownBy(bench.store::retryDeletions).isInstanceOf(IOException.class);
    assertThat(bench.folder.resolve("tmp")).isNotEmptyDirectory();

    bench.disk.failing = "";
    bench.put(Bench.key(8), bytes);
    bench.store.retryDeletions();
    assertThat(bench.folder.resolve("tmp")).isEmptyDirectory();
    assertThat(bench.file(Bench.key(8))).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {"write", "force", "delete"})
  void aFailedProbeLeavesNoFile(String operation) throws IOException {
    bench.disk.failing = operation;
    assertThatThrownBy(bench.store::probe).isInstanceOf(DefiniteFailure.class);

    bench.disk.failing = "";
    bench.store.retryDeletions();
    assertThat(bench.folder.resolve("tmp")).isEmptyDirectory();
  }
}
