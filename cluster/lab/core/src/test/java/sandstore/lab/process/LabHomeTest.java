package sandstore.lab.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.wire.Token;

class LabHomeTest {
  @TempDir Path folder;

  @Test
  void oneLabAtATimeHasAHome() throws Exception {
    String me = Long.toString(ProcessHandle.current().pid());
    try (LabHome first = LabHome.open(folder)) {
      assertThatThrownBy(() -> LabHome.open(folder))
          .isInstanceOfSatisfying(
              HomeInUseException.class, e -> assertThat(e.holder()).isEqualTo(me));
    }
    LabHome.open(folder).close();
  }

  @Test
  void whatALabThatWasKilledLeftOfItsTrialsIsRemoved() throws Exception {
    Path left = LabHome.trials(folder).resolve("lesson1/home");
    Files.createDirectories(left);
    Files.writeString(left.resolve("token"), "x");
    LabHome.open(folder).close();
    assertThat(LabHome.trials(folder)).doesNotExist();
  }

  @Test
  void theTokenIsMadeOnceAndForItsOwnerOnly() throws Exception {
    try (LabHome labHome = LabHome.open(folder.resolve("new"))) {
      Token token = labHome.token();
      assertThat(labHome.token()).isEqualTo(token);
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(labHome.tokenFile())))
          .isEqualTo("rw-------");
      Files.writeString(labHome.tokenFile(), "x");
      assertThatThrownBy(labHome::token).isInstanceOf(IOException.class);
    }
  }

  @Test
  void anEmptyTokenThatAFullDiskLeftIsReplaced() throws Exception {
    try (LabHome labHome = LabHome.open(folder)) {
      Files.createFile(labHome.tokenFile());
      assertThat(labHome.token()).isEqualTo(labHome.token());
    }
  }

  @Test
  void whatCannotBeReplacedStays() throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "old");
    Files.createSymbolicLink(folder.resolve(".file.sandstore-next"), Path.of("/dev/full"));
    assumeTrue(Files.exists(Path.of("/dev/full")), "only Linux has a device that is always full");

    assertThatThrownBy(() -> LabHome.replace(file, new byte[] {1}))
        .isInstanceOfSatisfying(
            FileSystemException.class, e -> assertThat(e.getFile()).isEqualTo(file.toString()));

    assertThat(file).hasContent("old");
    assertThat(folder.resolve(".file.sandstore-next")).doesNotExist();
  }

  @Test
  void aRecordOfAProcessIsReadAsItWasWritten() {
    ProcessIdentity identity = new ProcessIdentity(12, Instant.ofEpochMilli(1700000000123L));
    assertThat(ProcessIdentity.parse(identity.line())).contains(identity);
    assertThat(ProcessIdentity.parse("12 17000000001x")).isEmpty();
    assertThat(ProcessIdentity.parse("12")).isEmpty();
  }

  @Test
  void aLabWhoseHomeWasMovedLeavesTheNextLabAtItsPathAlone() throws Exception {
    Path path = folder.resolve("home");
    LabHome moved = LabHome.open(path);
    Files.move(path, folder.resolve("elsewhere"));
    try (LabHome next = LabHome.open(path)) {
      next.setAttachPort(1);
      assertThatThrownBy(moved.nodes()::removeAll).hasMessageContaining("was moved");
      moved.close();
      assertThat(LabHome.privateFile(path, "attach-port")).exists();
    }
  }

  @Test
  void ctrlCDoesNotStopADurableReplacement() throws Exception {
    Thread.currentThread().interrupt();
    LabHome.replace(folder.resolve("file"), new byte[] {1});
    assertThat(Thread.interrupted()).isTrue();
    assertThat(folder.resolve("file")).hasBinaryContent(new byte[] {1});
  }
}
