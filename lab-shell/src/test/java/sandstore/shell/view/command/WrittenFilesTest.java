// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.protobuf.TextFormat;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.process.LabHome;
import sandstore.lab.record.Recording;
import sandstore.lab.record.RecordingWriter;
import sandstore.lab.reply.CommandResult;
import sandstore.proto.Event;

/** The commands that write a local file follow one rule. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class WrittenFilesTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final String OWNER = "annasmith";

  private Path folder = Path.of("");
  private @Nullable Lab lab;

  @BeforeAll
  void start(@TempDir Path scratch) throws IOException {
    folder = Files.createDirectory(scratch.resolve(OWNER));
    lab = new LocalLab(TestNodes.settings(scratch).withFolders(folder.resolve("h"), folder));
    ok("up raft; put --text a /a; put --text b /a; cat /a");
  }

  @AfterAll
  void stop() {
    Objects.requireNonNull(lab).close();
  }

  private CommandResult run(String line) {
    return Objects.requireNonNull(lab).run(line, reply -> {});
  }

  private void ok(String line) {
    CommandResult result = run(line);
    assertThat(result.status()).as("%s: %s", line, result.message()).isZero();
  }

  private void assertRefused(String line, Path file) throws IOException {
    byte[] before = Files.readAllBytes(file);
    CommandResult result = run(line);
    assertThat(result.status()).as("%s: %s", line, result.message()).isEqualTo(2);
    assertThat(result.hint()).contains("--force");
    assertThat(file).hasBinaryContent(before);
  }

  @ParameterizedTest
  @CsvSource({
    "export FILE, a.txt, true",
    "export FILE all --size 60x16, b.txt, true",
    "export FILE, a.svg, true",
    "export FILE, a.png, true",
    "export FILE chunks --theme light, b.png, true",
    "export FILE, a.cast, true",
    "export FILE, a.html, true",
    "check --save FILE, a.jsonl, true",
    "check --save FILE, a.edn, true",
    "check --save FILE --save-format kv-line, a.kv, true",
    "check --html FILE, b.html, true",
    "lesson export FILE, a.md, true",
    "bench stats --seconds 1 --warm-up 0 --csv FILE, a.csv, true",
    "record FILE, a.rec, false",
    "lesson handout FILE, b.md, false",
    "lesson pack FILE, a.zip, false",
    "puzzle pack FILE, b.zip, false",
    "lesson new mine, mine.md, false",
    "exercise start raft, raft.py, false"
  })
  void anUnrelatedFileNeedsForce(String command, String name, boolean repeats) throws IOException {
    String line = command.replace("FILE", name);
    Path file = Files.writeString(folder.resolve(name), "# My notes\n");

    assertRefused(line, file);
    ok(line + " --force");
    assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("My notes");

    if (repeats) {
      ok(line);
    } else {
      assertRefused(line, file);
    }
    assertThat(folder).isDirectoryNotContaining("glob:**.part");
  }

  @Test
  void anUnrecordedFileIsReplacedOnlyByEqualBytes() throws IOException {
    Path history = Files.copy(RELEASED.resolve("history.edn"), folder.resolve("released.edn"));
    assertRefused("check --save released.edn", history);

    ok("lesson export recorded.md");
    Path page = Files.copy(folder.resolve("recorded.md"), folder.resolve("unrecorded.md"));
    LabHome.removeTree(folder.resolve("h/.sandstore/written"));
    ok("lesson export unrecorded.md");
    assertThat(page).hasSameBinaryContentAs(folder.resolve("recorded.md"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{:index 0, :time 5, :type :invoke, :process 0, :f :write, :value 3}\n",
        "{:process 0, :type :invoke, :f :put, :key \"/x\", :value \"x 0 0 y\"}\n",
        "{\"process\":\"1\",\"type\":\"invoke\",\"f\":\"write\",\"key\":\"/x\",\"value\":3}\n",
        "INFO  jepsen.util - 0\t:invoke\t:write\t4\n"
      })
  void theHistoryOfAnotherToolIsKept(String history) throws IOException {
    assertRefused(
        "check --save other.edn", Files.writeString(folder.resolve("other.edn"), history));
  }

  @Test
  void theInputIsKept() throws IOException {
    ok("check --save input.jsonl");
    assertRefused("check input.jsonl --save ./input.jsonl", folder.resolve("input.jsonl"));
  }

  @Test
  void anotherPictureAndAnEditedExportAreKept() throws IOException {
    Path picture = folder.resolve("photo.png");
    ImageIO.write(new BufferedImage(600, 304, BufferedImage.TYPE_INT_RGB), "png", picture.toFile());
    assertRefused("export photo.png", picture);

    for (String line : List.of("export edited.txt", "lesson export edited.md")) {
      ok(line);
      Path file = folder.resolve(line.substring(line.indexOf("edited")));
      assertRefused(line, Files.writeString(file, Files.readString(file) + "My remark.\n"));
    }
  }

  @Test
  void aScheduleIsCheckedBeforeTheFirstFault() throws IOException {
    Path file = Files.writeString(folder.resolve("plan.json"), "{\"version\": 1}");
    assertRefused("nemesis start partitions --save plan.json", file);
  }

  @Test
  void aFolderIsCheckedFileByFile() throws IOException {
    Path keys = Files.createDirectory(folder.resolve("keys"));
    for (String name : List.of("node2.key", "lab.pem")) {
      Path own = Files.writeString(keys.resolve(name), "mine");
      assertRefused("certs keys", own);
      assertThat(MoreFiles.listFiles(keys)).containsExactly(own);
      Files.delete(own);
    }
    Path notes = Files.writeString(keys.resolve("a.edn"), "mine");
    assertRefused("check --save keys", notes);
    assertRefused(
        "lesson test elections --transcript keys",
        Files.writeString(keys.resolve("elections-1.txt"), "mine"));
  }

  @Test
  void aRowIsAddedOnALineOfItsOwn() throws IOException {
    String bench = "bench stats --seconds 1 --warm-up 0 --csv rows.csv";
    ok(bench);
    Path table = folder.resolve("rows.csv");
    Files.writeString(table, Files.readString(table).strip());
    ok(bench);
    assertThat(Files.readAllLines(table)).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"txt", "svg", "cast", "rec"})
  void anExportHasNoLocalPath(String extension) throws IOException {
    ok("note 'the file is " + folder.resolve("tax.pdf") + "'");
    String name = "handed-on." + extension;
    ok(extension.equals("rec") ? "record " + name : "export " + name + " events --size 240x100");
    assertThat(Files.readString(folder.resolve(name), ISO_8859_1))
        .contains("(working folder)/tax.pdf")
        .doesNotContain(OWNER);
  }

  @Test
  void theExportOfARecordingFromAnotherMachineHasNoLocalPath() throws IOException {
    Recording released = Recording.read(RELEASED.resolve("run.rec"));
    long last = released.last();
    Path old = folder.resolve("old.rec");
    try (var writer = new RecordingWriter(old, released.viewAt(last), last, 0)) {
      String failed =
          "node: 'node2' disk_failed { file: '/Users/ben miller/lab/node2/chunks/a' problem: 'bad' }";
      writer.add(new LabEvent(last + 1, 1, TextFormat.parse(failed, Event.class)));
    }
    Path picture = folder.resolve("old.txt");
    var target =
        new ReplayCommand.Target(picture, false, new PathRedactor(List.of(), List.of()), folder);

    new ReplayCommand(old, "events", "").export(System.out, target, "60x16", "");

    assertThat(picture).content().contains("node2/chunks/a").doesNotContain("ben", "miller");
    assertThat(new String(Recording.read(old).without(target.paths()), ISO_8859_1))
        .as("as in a submission")
        .contains("node2/chunks/a")
        .doesNotContain("miller");
  }
}
