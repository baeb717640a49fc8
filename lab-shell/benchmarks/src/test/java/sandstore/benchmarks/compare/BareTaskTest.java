package sandstore.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.figures.RandomBytes;

class BareTaskTest {
  private static final int CHUNKS = BareTask.CHUNKS_AT_ONCE + 1;

  private static List<BareTask> all(Path folder) {
    return List.of(new DiskAlone(new BareFiles(folder)), new BareChain(new BareFiles(folder)));
  }

  @Test
  void itWritesThreeCopiesOfEachChunkAndDeletesThem(@TempDir Path folder) throws Exception {
    byte[] frame = new RandomBytes(BareFiles.FRAME_BYTES).readAllBytes();
    byte[] chunk =
        Bytes.concat(
            Collections.nCopies(BareTask.CHUNK_BYTES / frame.length, frame).toArray(byte[][]::new));
    for (BareTask put : all(folder)) {
      assertThat(put.seconds((long) CHUNKS * BareTask.CHUNK_BYTES)).isPositive();
      File[] files = folder.toFile().listFiles();
      assertThat(files).as(put.name()).hasSize(3 * CHUNKS);
      assertThat(files).allSatisfy(file -> assertThat(file).hasSize(BareTask.CHUNK_BYTES));
      assertThat(files[0]).hasBinaryContent(chunk);

      put.deleteFiles();
      assertThat(folder).isEmptyDirectory();
    }
  }

  @Test
  void aGetReadsEachPreparedChunk(@TempDir Path folder) throws Exception {
    BareGet get = new BareGet(new BareFiles(folder));
    long bytes = (long) CHUNKS * BareTask.CHUNK_BYTES;
    get.prepare(bytes);

    assertThat(get.seconds(bytes)).isPositive();
    assertThatThrownBy(() -> get.seconds(bytes + BareTask.CHUNK_BYTES))
        .hasRootCauseMessage("the file ends before chunk " + CHUNKS);

    get.deleteFiles();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aFailedWriteEndsIt(@TempDir Path folder) {
    for (BareTask put : all(folder.resolve("missing"))) {
      assertThatThrownBy(() -> put.seconds((long) CHUNKS * BareTask.CHUNK_BYTES))
          .isInstanceOf(IOException.class)
          .hasMessageStartingWith("cannot use files in ");
    }
  }
}
