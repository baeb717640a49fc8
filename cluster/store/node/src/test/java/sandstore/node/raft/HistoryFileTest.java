package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.node.disk.SystemDisk;
import sandstore.proto.History;
import sandstore.proto.SavedHistory;

final class HistoryFileTest {
  @TempDir Path folder;

  @Test
  void theContentIsSavedAtTheCloseAndADamagedFileCountsAsEmpty() throws IOException {
    var content =
        SavedHistory.newBuilder().setHistory(History.newBuilder().setCommitted(7)).build();
    var file = new HistoryFile(new SystemDisk(), folder, () -> content, Runnable::run);
    file.open();
    file.close();
    assertThat(file.read()).isEqualTo(content);

    byte[] bytes = Files.readAllBytes(folder.resolve("history"));
    bytes[bytes.length - 1]++;
    Files.write(folder.resolve("history"), bytes);
    assertThat(file.read()).isEqualTo(SavedHistory.getDefaultInstance());
  }
}
