package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.CommandResult;
import sandstore.node.InEachLocale;
import sandstore.node.disk.ForeignDigits;

/** A lab and its node on a machine that writes numbers in Persian digits. */
@Tag("slow")
@OnProcesses
final class ForeignDigitsTest {
  @TempDir Path folder;

  @InEachLocale("fa-IR")
  void whatWasStoredIsThereAfterARestart() throws IOException {
    ForeignDigits.assumeInFileNames();
    try (Lab lab = new LocalLab(persian())) {
      ok(lab, "up raft --nodes 1; put --text before /a; snapshot; put --text after /b; down");
      Path raft = lab.home().resolve("node1/raft");
      List<Path> files = new ArrayList<>();
      for (String part : List.of("log", "snapshots")) {
        files.addAll(renamed(raft.resolve(part)));
      }
      assertThat(files).hasSize(2);

      ok(lab, "up raft --nodes 1; get /a A; get /b B");
      assertThat(folder.resolve("A")).hasContent("before");
      assertThat(folder.resolve("B")).hasContent("after");
      assertThat(files).allMatch(Files::exists);
    }
  }

  private LabSettings persian() {
    LabSettings plain = TestNodes.settings(folder);
    List<String> flags = new ArrayList<>(plain.nodeFlags());
    flags.addAll(List.of("-Duser.language=fa", "-Duser.country=IR"));
    return new LabSettings(
        plain.home(), plain.java(), plain.classPath(), flags, plain.workingFolder());
  }

  private static void ok(Lab lab, String line) {
    CommandResult ending = lab.run(line, reply -> {});
    assertThat(ending.status()).as("%s: %s", line, ending.message()).isZero();
  }

  /**
   * Gives numbered files the names that the first release gave them.
   *
   * @return their names before
   */
  private static List<Path> renamed(Path in) throws IOException {
    try (Stream<Path> all = Files.list(in)) {
      List<Path> numbered = all.filter(p -> p.toString().matches(".*\\d{18}\\..*")).toList();
      for (Path file : numbered) {
        String name = String.valueOf(file.getFileName());
        Files.move(file, file.resolveSibling(ForeignDigits.in(name, '\u06F0')));
      }
      return numbered;
    }
  }
}
