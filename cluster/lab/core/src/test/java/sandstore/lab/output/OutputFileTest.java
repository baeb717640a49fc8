// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.written.WrittenFiles;
import sandstore.wire.error.FileErrors;

final class OutputFileTest {
  private static final OutputKind REPORT = OutputKind.of("report", WrittenFiles.WITHOUT_HOME);

  @TempDir private Path folder;
  @TempDir private Path home;

  @BeforeEach
  void makeHome() throws IOException {
    Files.createDirectory(home.resolve(".sandstore"));
  }

  private static void assertRefused(Path file, OutputKind kind) throws IOException {
    String before = Files.readString(file);
    assertThatThrownBy(() -> OutputFile.of(file, kind).write("new"))
        .isInstanceOf(UsageException.class);
    assertThat(file).hasContent(before);
  }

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

  @Test
  void anEmptyFileAndEarlierOutputAreReplaced() throws IOException {
    Path report = file("report", "");
    OutputFile.of(report, OutputKind.of("report", home)).write("report 1\n");
    OutputFile.of(report, OutputKind.of("report", home)).write("report 2\n");
    assertThat(report).hasContent("report 2\n");
    assertThat(names()).containsExactly("report");
  }

  @Test
  void anEditedFileAndOutputForAnotherPurposeAreKept() throws IOException {
    Path report = folder.resolve("report");
    OutputFile.of(report, OutputKind.of("one", home)).write("4 points\n");
    assertRefused(report, OutputKind.of("two", home));
    assertRefused(report, OutputKind.of("two", home).orEqual());
    assertRefused(file("report", "5 points\n"), OutputKind.of("one", home));
  }

  @Test
  void theHomeKnowsACopyOfItsOutput() throws IOException {
    OutputFile.of(folder.resolve("report"), OutputKind.of("report", home)).write("report 1\n");
    Path copy = file("copy", "report 1\n");
    OutputFile.of(copy, OutputKind.of("report", home)).write("report 2\n");
    assertThat(copy).hasContent("report 2\n");
  }

  @Test
  void anotherHomeKnowsAMovedFileByItsAttribute() throws IOException {
    try {
      Files.setAttribute(file("probe", ""), "user:probe", new byte[1]);
    } catch (IOException | UnsupportedOperationException e) {
      abort("this file system has no extended attributes");
    }
    Path missing = folder.resolve("no-home");
    OutputFile.of(folder.resolve("report"), OutputKind.of("report", home)).write("report 1\n");
    Path moved = Files.move(folder.resolve("report"), folder.resolve("moved"));
    OutputFile.of(moved, OutputKind.of("report", missing)).write("report 2\n");
    assertThat(moved).hasContent("report 2\n");
    assertThat(missing).doesNotExist();
    assertRefused(file("moved", "report 3\n"), OutputKind.of("report", missing));
  }

  @Test
  void anUnknownFileWithEqualBytesBecomesTheLabs() throws IOException {
    OutputKind kind = OutputKind.of("report", home).orEqual();
    Path report = file("report", "report 1\n");
    assertRefused(report, kind);
    OutputFile.of(report, kind).write("report 1\n");
    OutputFile.of(report, kind).write("report 2\n");
    assertThat(report).hasContent("report 2\n");
  }

  @Test
  void oneRefusalAmongSeveralFilesWritesNone() throws IOException {
    OutputKind kind = OutputKind.of("report", home).orEqual();
    Map<OutputFile, String> texts = new LinkedHashMap<>();
    texts.put(OutputFile.of(folder.resolve("new"), kind), "a");
    texts.put(OutputFile.of(file("notes", "mine"), kind), "b");
    assertThatThrownBy(() -> OutputFile.writeAll(texts)).isInstanceOf(UsageException.class);
    assertThat(names()).containsExactly("notes");
  }

  @Test
  void theInputIsNoEarlierOutputUnderAnyName() throws IOException {
    Path input = folder.resolve("input");
    OutputFile.of(input, REPORT).write("report 1\n");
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

    assertThatThrownBy(() -> OutputFile.replacing(report).write(failing)).hasMessage("failed");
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
