// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.error.FileErrors;

final class OutputFileTest {
  private static final OutputKind REPORT = OutputKind.beginning("report \\d+\n");

  @TempDir private Path folder;

  private Path file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> String.valueOf(file.getFileName())).toList();
    }
  }

  @Test
  void anUnrelatedFileIsReplacedOnlyWithForce() throws IOException {
    Path notes = file("notes", "my notes");

    assertThatThrownBy(() -> OutputFile.of(notes, REPORT))
        .isInstanceOf(UsageException.class)
        .hasMessage(notes + " exists already, and was not changed");
    assertThat(notes).hasContent("my notes");

    OutputFile.of(notes, REPORT.orAnyIf(true)).write("report 1\n");
    assertThat(notes).hasContent("report 1\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "report 1\n"})
  void anEmptyFileAndEarlierOutputAreReplaced(String before) throws IOException {
    Path report = file("report", before);
    OutputFile.of(report, REPORT).write("report 2\n");
    assertThat(report).hasContent("report 2\n");
    assertThat(names()).containsExactly("report");
  }

  @Test
  void theInputIsNoEarlierOutputUnderAnyName() throws IOException {
    Path input = file("input", "report 1\n");
    Path link = Files.createSymbolicLink(folder.resolve("link"), input);
    assertThatThrownBy(() -> OutputFile.of(link, REPORT.except(List.of(input))))
        .isInstanceOf(UsageException.class);
  }

  @Test
  void aFileThatAppearsDuringTheWorkIsKept() throws IOException {
    OutputFile report = OutputFile.of(folder.resolve("report"), REPORT);
    Path notes = file("report", "my notes");

    assertThatThrownBy(() -> report.write("report 1\n")).isInstanceOf(UsageException.class);
    assertThat(notes).hasContent("my notes");
    assertThat(names()).containsExactly("report");
  }

  @Test
  void aFailureLeavesTheOldFileAndNoOther() throws IOException {
    Path report = file("report", "report 1\n");
    OutputFile.Content failing =
        out -> {
          out.write(new byte[1 << 20]);
          throw new IOException("failed");
        };

    assertThatThrownBy(() -> OutputFile.of(report, REPORT).write(failing)).hasMessage("failed");
    assertThat(report).hasContent("report 1\n");
    assertThat(names()).containsExactly("report");
  }

  @Test
  void aLinkIsFollowedAndThePermissionsStay() throws IOException {
    Path real = file("real", "old");
    Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rwxrw----"));
    Path link = Files.createSymbolicLink(folder.resolve("link"), real);

    OutputFile.replacing(link).write("new");

    assertThat(link).isSymbolicLink();
    assertThat(real).hasContent("new");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
        .isEqualTo("rwxrw----");
  }

  @Test
  void aLinkToNoFileIsRefused() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("gone"));
    assertThatThrownBy(() -> OutputFile.replacing(link))
        .hasMessage(link + " is a link to gone, which does not exist");
  }

  @ParameterizedTest
  @ValueSource(strings = {"s", "other", "a longer text"})
  void aHardLinkSeesTheNewContent(String text) throws IOException {
    Path first = file("first", "first");
    Path second = Files.createLink(folder.resolve("second"), first);

    OutputFile.replacing(first).write(text);

    assertThat(second).hasContent(text);
    assertThat(names()).containsExactlyInAnyOrder("first", "second");
  }

  @Test
  void aNamedPipeIsWrittenDirectly() throws Exception {
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    FutureTask<byte[]> reader = new FutureTask<>(() -> Files.readAllBytes(pipe));
    new Thread(reader).start();

    OutputFile.of(pipe, OutputKind.NONE).write("through");

    assertThat(new String(reader.get(), UTF_8)).isEqualTo("through");
    assertThat(FileType.of(pipe)).isEqualTo(FileType.PIPE);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFullDiskIsReportedWithTheNameOfTheFile() {
    assertThatThrownBy(() -> OutputFile.replacing(Path.of("/dev/full")).write("text"))
        .isInstanceOfSatisfying(
            IOException.class,
            e -> assertThat(FileErrors.describe(e)).endsWith("on the disk: /dev/full"));
  }
}
