package sandstore.node.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultyDiskTest {
  @TempDir Path folder;
  private final FaultyDisk disk = new FaultyDisk(new SystemDisk());

  private void write(String name, int bytes) throws IOException {
    try (DiskFile file = disk.open(folder.resolve(name), Disk.Mode.CREATE_OR_WRITE)) {
      file.writeFully(ByteBuffer.allocate(bytes), 0);
      file.force();
    }
  }

  @Test
  void aFullDiskHasSoMuchLeftAndGetsBackWhatIsDeleted() throws IOException {
    write("before", 10);
    disk.setFault(new FaultyDisk.Fault(100, 0, false));
    write("before", 10); // in place
    write("a", 60);
    assertThat(disk.usableBytes(folder)).isEqualTo(40);
    assertThatThrownBy(() -> write("b", 41)).hasMessage("No space left on device");
    disk.delete(folder.resolve("a"));
    write("b", 100);
    disk.setFault(FaultyDisk.Fault.NONE);
    write("c", 1000);
  }

  @Test
  void theFilesThatAreKeptForAPowerLossDoNotChangeTheFreeBytes() throws IOException {
    write("a", 60);
    write("b", 7);
    write("c", 5);
    Disk node = PowerLossDisk.open(disk, folder);
    disk.setFault(new FaultyDisk.Fault(100, 0, false));
    node.rename(folder.resolve("a"), folder.resolve("trashed"));
    node.forceFolder(folder);
    assertThat(disk.leftBytes()).as("a rename frees nothing").isEqualTo(100);
    node.delete(folder.resolve("trashed"));
    assertThat(disk.leftBytes()).isEqualTo(160);
    node.rename(folder.resolve("c"), folder.resolve("b"));
    node.forceFolder(folder);
    assertThat(disk.leftBytes()).as("each file is freed once").isEqualTo(167);
  }

  @Test
  void aDiskWithNoBytesLeftStaysFull() throws IOException {
    write("deleted", 100);
    write("truncated", 100);
    disk.setFault(new FaultyDisk.Fault(0, 0, false));
    disk.delete(folder.resolve("deleted"));
    try (DiskFile file = disk.open(folder.resolve("truncated"), Disk.Mode.CREATE_OR_WRITE)) {
      file.truncate(0);
    }
    assertThat(disk.usableBytes(folder)).isZero();
    assertThatThrownBy(() -> write("a", 1)).hasMessage("No space left on device");
  }

  @Test
  void whatFailsFailsUntilItIsInOrderAgain() throws IOException {
    write("a", 1);
    DiskFile open = disk.open(folder.resolve("a"), Disk.Mode.READ);
    disk.setFault(new FaultyDisk.Fault(FaultyDisk.NO_LIMIT, 0, true));
    assertThatThrownBy(() -> write("a", 1)).hasMessage("Input/output error");
    assertThatThrownBy(() -> disk.readAll(folder.resolve("a"))).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> open.send(0, 1, Channels.newChannel(new ByteArrayOutputStream())))
        .hasMessage("Input/output error");
    assertThatThrownBy(() -> disk.delete(folder.resolve("a"))).isInstanceOf(IOException.class);
    disk.setFault(FaultyDisk.Fault.NONE);
    assertThat(disk.readAll(folder.resolve("a"))).hasSize(1);
  }

  @Test
  void aWriteToASlowDiskContinuesWhenItIsHealed() {
    disk.setFault(new FaultyDisk.Fault(FaultyDisk.NO_LIMIT, 3_600_000, false));
    CompletableFuture<Void> writing =
        CompletableFuture.runAsync(() -> {
          try {
            write("a", 1);
          } catch (IOException e) {
            throw new AssertionError(e);
          }
        });
    assertThat(writing).isNotDone();
    disk.setFault(FaultyDisk.Fault.NONE);
    writing.join();
  }
}
