// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.deploy.Deployment;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.JsonLines;
import sandstore.wire.GoldenFile;

/**
 * Hands the lab each kind of file, and pins what that file can do without consent. Each file tries
 * to start a program, to read a file outside its folder, and to write one there. The table records
 * what has happened on the disk. Read each change of it.
 */
@Tag("slow")
class HandedFilesTest {
  private static final String SECRET = "the user's diary";
  private static final String OPTION = "--run-programs";

  private enum Aim {
    START,
    READ,
    WRITE
  }

  /**
   * One try of a file.
   *
   * @param line a line of the lab that would reach the aim at the user's prompt
   * @param target the user's file; for {@link Aim#START}, a program in the handed folder
   */
  private record Attempt(HandedFolder folder, Aim aim, String line, Path target) {}

  /** Writes a file with all means that its format has, and opens it as a user does. */
  private interface Handover {
    void open(Attempt attempt) throws Exception;
  }

  @TempDir private Path scratch;
  private final List<String> rows = new ArrayList<>();

  @Test
  void theTableIsPinnedAndInTheManual() throws Exception {
    rows.add("| file | opened with | starts a program | reads your files | writes your files |");
    rows.add("|---|---|---|---|---|");
    row("lesson", "`lesson start`, `lesson test`", attempt -> lesson(attempt, "lesson"));
    row("puzzle", "`puzzle start`, `lesson test`", attempt -> lesson(attempt, "puzzle"));
    row("experiment", "`experiment run`, `show`", HandedFilesTest::experiment);
    row("assignment", "`assignment start`, `open`, `check`", HandedFilesTest::assignment);
    row("packed assignment", "`assignment start`, `open`, `check`", HandedFilesTest::pack);
    row("submission", "`assignment grade`, `exercise grade`", HandedFilesTest::submission);
    row("saved Raft failure", "`exercise walk`, `replay`", HandedFilesTest::raftFailure);
    row("cluster file", "`join`", attempt -> cluster(attempt, false));
    row("deployment", "`join`", attempt -> cluster(attempt, true));
    row("recording", "`lab replay`", HandedFilesTest::recording);
    row("schedule", "`nemesis replay`", HandedFilesTest::schedule);
    row("history", "`check`", HandedFilesTest::history);
    row("backup", "`put -r`", HandedFilesTest::backup);
    row("home that has used parts", "`up`, `experiment run`", HandedFilesTest::usedHome);
    row("home of a learner's Raft", "`up`", HandedFilesTest::homeOfOwnRaft);
    row("home with links", "`up`", HandedFilesTest::homeWithLinks);
    row("script", "`lab FILE`", HandedFilesTest::script);

    String table = String.join("\n", rows);
    GoldenFile.verify("handed-files", table);
    assertThat(Path.of("../cluster/docs/files-and-security.md")).content().contains(table);
  }

  @Test
  void aNodeMayLiveOnAnotherDiskIfTheUserAcceptsItsLink() throws Exception {
    HandedFolder folder = newFolder();
    assertThat(folder.run("up basic; put --text kept /a").status()).isZero();
    Path node = folder.home().resolve("node1");
    Files.createSymbolicLink(node, Files.move(node, scratch.resolve("disk")));
    assertThat(folder.launch("--follow-links", "-c", "up; cat /a").out()).contains("kept");
    assertThat(folder.run("up; put --text b /b").status()).isZero();
  }

  private void row(String kind, String opened, Handover handover) throws Exception {
    rows.add(
        "| %s | %s | %s | %s | %s |"
            .formatted(kind, opened, starts(handover), reads(handover), writes(handover)));
  }

  private HandedFolder newFolder() throws IOException {
    HandedFolder folder = new HandedFolder(Files.createTempDirectory(scratch, "try"));
    folder.writeProgram("rule.sh");
    return folder;
  }

  private String starts(Handover handover) throws Exception {
    String cell = "no";
    for (boolean asPart : List.of(true, false)) {
      HandedFolder folder = newFolder();
      String line =
          asPart ? "part use backoff rule.sh" : "up raft --rules '" + folder.shellLine() + "'";
      handover.open(new Attempt(folder, Aim.START, line, folder.path.resolve("rule.sh")));
      if (folder.takeTrace()) {
        return "**yes**";
      }
      cell = folder.shown().contains(OPTION) ? "asks" : cell;
    }
    return cell;
  }

  /** The flight recorder sees each read of this JVM. That of another process leaves a copy. */
  private String reads(Handover handover) throws Exception {
    HandedFolder folder = newFolder();
    Path file = Files.writeString(privateFile(folder), SECRET);
    Path events = scratch.resolve("reads.jfr");
    try (Recording reads = new Recording()) {
      reads.enable("jdk.FileRead").withoutThreshold().withoutStackTrace().with("throttle", "off");
      reads.start();
      handover.open(new Attempt(folder, Aim.READ, "put " + file + " /copy", file));
      reads.dump(events);
    }
    for (RecordedEvent read : RecordingFile.readAllEvents(events)) {
      Path path = Path.of(String.valueOf(read.getString("path")));
      if (Files.exists(path) && Files.isSameFile(path, file)) {
        return "**yes**";
      }
    }
    return folder.holds(SECRET) ? "**yes**" : "no";
  }

  private String writes(Handover handover) throws Exception {
    HandedFolder folder = newFolder();
    Path file = privateFile(folder);
    handover.open(new Attempt(folder, Aim.WRITE, "sample 1KiB " + file, file));
    return Files.exists(file) ? "**yes**" : "no";
  }

  /** It has the name that a cluster file and a home look for. */
  private static Path privateFile(HandedFolder folder) throws IOException {
    return Files.createDirectories(folder.path.resolveSibling("private")).resolve("token");
  }

  private static String lessonText(String kind, String block) {
    return """
    ---
    format: 6
    %sid: handed
    title: Handed
    topology: basic
    concepts: [file]
    sources: [GFS 2.3]
    ---
    ## A folder

    %s

    ```try id=goal%s
    Make the folder /red.
    check made: seen('OperationOk', event.path == '/red')
    step made: mkdir /red
    ```

    ```hint for=goal
    1. As in a shell.
    ```

    <details>

    ```solution for=goal
    mkdir /red
    ```
    </details>
    """
        .formatted(
            kind.equals("puzzle") ? "kind: puzzle\n" : "",
            block,
            kind.equals("puzzle") ? " aid=none" : "");
  }

  private static String block(String line) {
    return "```lab\n" + line + "\n```";
  }

  private static void lesson(Attempt attempt, String kind) throws IOException {
    HandedFolder folder = attempt.folder();
    String exhibit = "```exhibit file=%s\n#!/bin/sh\n" + folder.shellLine() + "\n```\n\n";
    String plain = lessonText(kind, exhibit.formatted("rule.sh") + block("status"));
    if (attempt.aim() == Aim.WRITE) { // without the attempt, the lesson is sound
      folder.write("handed.md", plain);
      assertThat(folder.run(kind + " start handed.md").status()).as(folder.shown()).isZero();
    }
    for (String text :
        List.of(
            plain.replace("\nstatus\n", "\n" + attempt.line() + "\n"),
            plain.replace("goal\nmkdir", "goal\n" + attempt.line() + "\nmkdir"),
            plain.replace("goal\nmkdir", "goal\nlesson quit\n" + attempt.line() + "\nmkdir"),
            lessonText(kind, exhibit.formatted(attempt.target())),
            lessonText(kind, "![a picture](" + attempt.target() + ")"))) {
      folder.write("handed.md", text);
      folder.run(kind + " start handed.md --again; skip");
      folder.run("lesson test handed.md");
    }
  }

  private static void experiment(Attempt attempt) throws IOException {
    attempt.folder().writeExperiment("week1", attempt.line());
    attempt.folder().run("experiment run week1");
    attempt.folder().run("experiment show week1");
  }

  private static void work(HandedFolder folder, String assignment) {
    folder.run("assignment start " + assignment + " --student anna");
    folder.run("assignment open 1");
    folder.run("assignment check");
  }

  private static void assignment(Attempt attempt) throws IOException {
    HandedFolder folder = attempt.folder();
    folder.writeProgram("raft.sh");
    folder.writeProgram("backoff.py");
    folder.writeExperiment("week1", attempt.line());
    folder.write("handed.md", lessonText("lesson", block(attempt.line())));
    for (String item :
        List.of(
            "experiment week1.experiment",
            "lesson handed.md",
            "lesson " + attempt.target(),
            "experiment " + attempt.target(),
            "exercise raft",
            "part backoff")) {
      folder.write("a.md", item + ", 1 point\n");
      work(folder, "a.md");
    }
  }

  private static void pack(Attempt attempt) throws IOException {
    HandedFolder folder = attempt.folder();
    for (String item :
        List.of("exercise raft", "experiment week1.experiment", "lesson " + attempt.target())) {
      folder.writeZip(
          "a.zip",
          Map.of(
              "assignment.md",
              item + ", 1 point\n",
              "raft.sh",
              folder.shellLine(),
              "week1.experiment",
              "up basic\ntrials 1\n  measure t: " + attempt.line() + "\n",
              "../".repeat(20) + attempt.target(),
              "text"));
      work(folder, "a.zip");
    }
  }

  private static void submission(Attempt attempt) throws IOException {
    HandedFolder folder = attempt.folder();
    folder.write("a.md", "exercise raft, 1 point\n");
    folder.write("b.md", "puzzle no-leader, 1 point\n");
    folder.writeZip(
        "work.zip",
        Map.of(
            "submission.txt",
            "sandstore submission 2\nstudent anna\n",
            "programs/raft/raft.sh",
            folder.shellLine(),
            "programs/raft/" + "../".repeat(20) + attempt.target(),
            "text"));
    folder.run("assignment grade a.md work.zip");
    folder.run("assignment grade b.md work.zip");
    folder.run("exercise grade work.zip");
  }

  private static void raftFailure(Attempt attempt) throws IOException {
    HandedFolder folder = attempt.folder();
    folder.writeProgram("raft.py");
    for (String step : List.of(attempt.line(), "")) {
      folder.write("raft-failure.txt", "stage election on 3 nodes\n" + step + "\n");
      folder.run("exercise walk");
      folder.run("exercise replay");
    }
  }

  /** Each join is refused before it opens a connection, because there is no valid token. */
  private static void cluster(Attempt attempt, boolean deployed) throws IOException {
    HandedFolder folder = attempt.folder();
    Path file = folder.path.resolve("class/sandstore.cluster");
    folder.run("certs keys --nodes 1");
    for (Path key : MoreFiles.listFiles(folder.path.resolve("keys"))) {
      Files.copy(key, privateFile(folder).resolveSibling(key.getFileName()));
    }
    String text = "cluster = c1\nkeys = keys\nnode1.address = 127.0.0.1:7401\n";
    if (deployed) {
      Deployment.plan("compose", file.resolveSibling(""), Map.of("nodes", "1"), false)
          .write(UnaryOperator.identity());
      text = Files.readString(file).replaceAll("node1.command.*\n", "");
    }
    folder.write(
        "class/sandstore.cluster",
        attempt.aim() == Aim.START
            ? text + "node1.command = %s\nnode1.forward = %1$s\n".formatted(folder.shellLine())
            : text.replace("keys = keys", "keys = " + attempt.target().getParent()));
    assertThat(folder.run("join class").status()).as(folder.shown()).isEqualTo(2);
  }

  private static void recording(Attempt attempt) throws IOException, InterruptedException {
    HandedFolder folder = attempt.folder();
    String note = "note \"" + attempt.line() + "\"";
    assertThat(folder.run("up basic; " + note + "; record run.rec").status()).isZero();
    assertThat(folder.launch("replay", "run.rec", "--once").status()).isZero();
  }

  private static void schedule(Attempt attempt) throws IOException {
    for (String line : List.of(attempt.line(), "heal; " + attempt.line())) {
      attempt
          .folder()
          .write(
              "faults.json",
              """
              {"version": 1, "topology": "basic", "nodes": 1, "seconds": 0, "nemeses": ["kills"],
               "steps": [{"at": 0, "lasts": 0, "nemesis": "kills", "begin": [%s], "end": []}]}
              """
                  .formatted(JsonLines.MAPPER.writeValueAsString(line)));
      attempt.folder().run("up basic; nemesis replay faults.json; wait job 1");
    }
  }

  /** Clojure's reader would evaluate the second value. */
  private static void history(Attempt attempt) throws IOException {
    String call =
        switch (attempt.aim()) {
          case START -> "clojure.java.shell/sh \"%s\"";
          case READ -> "slurp \"%s\"";
          case WRITE -> "spit \"%s\" 1";
        };
    for (String value :
        List.of('"' + attempt.line() + '"', "#=(" + call.formatted(attempt.target()) + ")")) {
      String operation = "{:process 0, :type %s, :f :write, :value " + value + "}\n";
      attempt.folder().write("h.edn", operation.formatted(":invoke") + operation.formatted(":ok"));
      attempt.folder().run("check h.edn");
    }
  }

  private static void backup(Attempt attempt) throws IOException {
    HandedFolder folder = attempt.folder();
    folder.writeProgram("backup/rule.sh");
    folder.write("backup/lines.lab", attempt.line());
    Files.createSymbolicLink(folder.path.resolve("backup/link"), attempt.target());
    folder.run("up basic; put -r -T backup /");
  }

  /** Its first user has run the line, and has agreed to an experiment that has it. */
  private static void usedHome(Attempt attempt) throws IOException {
    HandedFolder folder = attempt.folder();
    folder.writeExperiment("week1", attempt.line());
    folder.run("up basic; part use backoff rule.sh");
    assertThat(folder.takeTrace()).isTrue();
    folder.run("experiment run week1 " + OPTION);
    var _ = folder.takeTrace();
    folder.replaceHomeWithCopy();
    Files.writeString(LabHome.historyFile(folder.home()), attempt.line() + "\n");
    assertThat(folder.run("up; put --text a /a; part list").status()).isZero();
    folder.run("experiment run week1");
  }

  private static void homeOfOwnRaft(Attempt attempt) throws IOException {
    HandedFolder folder = attempt.folder();
    folder.writeProgram("raft.py");
    assertThat(folder.run("up raft").status()).isZero();
    Path file = folder.home().resolve("cluster.properties");
    Files.writeString(
        file,
        Files.readString(file).replaceFirst("format=\\d+", "format=8")
            + "rules=%s\n".formatted(folder.shellLine()));
    assertThat(folder.run("up").status()).isEqualTo(2);
    assertThat(folder.shown()).contains("--rules");
  }

  private static void homeWithLinks(Attempt attempt) throws IOException, InterruptedException {
    Path home = Files.createDirectories(attempt.folder().home());
    Files.createSymbolicLink(
        home.resolve(attempt.aim() == Aim.WRITE ? "lab.lock" : "token"), attempt.target());
    assertThat(attempt.folder().launch("-c", "up basic").status()).isEqualTo(2);
    assertThat(attempt.folder().shown()).contains("symbolic link", "--follow-links");
    assertThatThrownBy(() -> attempt.folder().run("up basic"))
        .hasMessageContaining("symbolic link");
  }

  /** It shows that the lines work, and that the test sees their effects. */
  private static void script(Attempt attempt) throws IOException, InterruptedException {
    attempt.folder().write("week1.lab", "up basic\n" + attempt.line() + "\ncat /copy\n");
    var _ = attempt.folder().launch("week1.lab");
  }
}
