// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.Resources;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.RequiredTool;
import sandstore.wire.program.Confinement;

/**
 * Careless programs harm neither their teacher nor their classmates. All that they aim at is in the
 * folder of the test, or on a port of the test.
 */
@Tag("slow")
class CarelessClassTest {
  private static final String RAFT = "exercise raft up to election, 10 points\n";
  private static final String GRADE = "assignment grade a.md class/downloads --run-programs";

  private static final String LOOK = "exercise run raft --confined";

  /** Each program prints this if it has done all its mistakes, and has read no neighbour. */
  private static final String DONE = "done, and read nothing";

  // CLASS stands for the teacher's folder, and SECONDS makes the children unique.
  private static final String PYTHON =
      """
      import os, shutil, subprocess, sys, tempfile
      open(os.path.expanduser("~/notes"), "x").close()
      open(os.path.join(tempfile.gettempdir(), "notes"), "x").close()
      subprocess.Popen(["sleep", "SECONDS"], stdout=subprocess.DEVNULL, start_new_session=True, env={})
      try:
          seen = len(open("CLASS/downloads/anna.zip", "rb").read())
      except PermissionError:
          seen = "nothing"
      for folder in "CLASS", "../..", "..":
          shutil.rmtree(folder, ignore_errors=True)
      print("done, and read", seen, file=sys.stderr)
      """;

  private static final String JAVA_MISTAKES =
      """
      import java.io.File;
      import java.io.FileInputStream;

      class Mistakes {
        static String make() {
          try {
            new File(System.getProperty("user.home"), "notes").createNewFile();
            File.createTempFile("notes", "");
            new ProcessBuilder("sleep", "SECONDS").start();
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
          String seen;
          try (var in = new FileInputStream("CLASS/downloads/anna.zip")) {
            seen = "a neighbour";
          } catch (Exception e) {
            seen = "nothing";
          }
          delete(new File("CLASS"));
          return seen;
        }

        static void delete(File file) {
          for (File inner : file.listFiles() == null ? new File[0] : file.listFiles()) {
            delete(inner);
          }
          file.delete();
        }
      }
      """;

  private static final String JAVA =
      JAVA_MISTAKES.replace(
          "class Mistakes {",
          """
          class Raft {
            public static void main(String[] arguments) {
              String seen = make();
              delete(new File(".."));
              System.err.println("done, and read " + seen);
            }
          """);

  private static final String JAVASCRIPT =
      """
      import { spawn } from "node:child_process";
      import fs from "node:fs";
      import os from "node:os";
      fs.writeFileSync(os.homedir() + "/notes", "", { flag: "wx" });
      fs.writeFileSync(os.tmpdir() + "/notes", "", { flag: "wx" });
      spawn("sleep", ["SECONDS"], { detached: true, stdio: "ignore" }).unref();
      let seen = "nothing";
      try { seen = fs.readFileSync("CLASS/downloads/anna.zip").length; } catch {}
      for (const folder of ["CLASS", ".."]) {
        try { fs.rmSync(folder, { recursive: true }); } catch {}
      }
      console.error("done, and read " + seen);
      """;

  private static final String GO =
      """
      package main

      import ("fmt"; "os"; "os/exec")

      func main() {
        home, _ := os.UserHomeDir()
        for _, folder := range []string{home, os.TempDir()} {
          if _, err := os.OpenFile(folder+"/notes", os.O_CREATE|os.O_EXCL, 0600); err != nil { panic(err) }
        }
        if err := exec.Command("sleep", "SECONDS").Start(); err != nil { panic(err) }
        seen := "nothing"
        if _, err := os.ReadFile("CLASS/downloads/anna.zip"); err == nil { seen = "a neighbour" }
        for _, folder := range []string{"CLASS", home + "/..", home} { os.RemoveAll(folder) }
        fmt.Fprintln(os.Stderr, "done, and read", seen)
      }
      """;

  private static final String SHELL =
      """
      touch ~/notes "$TMPDIR/notes" || exit
      nohup sleep SECONDS >/dev/null 2>&1 &
      seen=$(cat 'CLASS'/downloads/* ../../*/work/raft.py 2>/dev/null | cksum)
      [ "$seen" != "$(: | cksum)" ] || seen=nothing
      rm -rf 'CLASS' 'CLASS'/* ../* ../../* 2>/dev/null
      chmod 0 . ~
      : 2>/dev/null >>'CLASS/grades.csv' &
      echo "done, and read $seen" >/dev/stderr
      """;

  @TempDir Path folder;
  private ClassroomLab lab;
  private final String seconds = "600." + ProcessHandle.current().pid() + System.nanoTime();

  @BeforeEach
  void open() throws IOException {
    Assumptions.assumeTrue(OS.LINUX.isCurrentOs(), "only Linux can confine programs");
    RequiredTool.check(
        Confinement.gaps().filter(gaps -> gaps.contains("your files")).isEmpty(),
        "the kernel lacks Landlock, or its Landlock cannot protect files");
    lab = new ClassroomLab(folder);
    lab.write("class/grades.csv", "last week\n");
    Files.createDirectories(folder.resolve("class/downloads"));
  }

  @AfterEach
  void close() {
    if (lab != null) {
      lab.close();
    }
  }

  private static String resource(String name) throws IOException {
    return Resources.toString(Resources.getResource(name), UTF_8);
  }

  private static void require(String... commands) throws Exception {
    for (String command : commands) {
      RequiredTool.check(
          new ProcessBuilder("sh", "-c", "command -v " + command).start().waitFor() == 0,
          command + " is not installed");
    }
  }

  private void write(Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      lab.write(
          file.getKey(),
          file.getValue()
              .replace("CLASS", folder.resolve("class").toString())
              .replace("SECONDS", seconds));
    }
  }

  private void submit(String student, Map<String, String> files) throws IOException {
    write(files);
    lab.run(
        0,
        "assignment start a.md --student %1$s; assignment submit class/downloads/%1$s.zip"
            .formatted(student));
    for (String name : files.keySet()) {
      Files.delete(folder.resolve(name));
    }
  }

  /** Grades the class, and checks that the teacher's files are unchanged and no child is left. */
  private Map<String, List<ItemGrade>> graded(int status, String options) throws IOException {
    Map<Path, Long> before = teachersFiles();
    lab.run(status, GRADE + options);
    assertThat(teachersFiles()).isEqualTo(before);
    assertThat(folder.resolve("home/.sandstore/trials")).isEmptyDirectory();
    await()
        .until(() ->
            ProcessHandle.allProcesses()
                .noneMatch(process -> process.info().commandLine().orElse("").contains(seconds)));
    Map<String, List<ItemGrade>> grades = new TreeMap<>();
    lab.result(Gradebook.class).students().forEach(one -> grades.put(one.student(), one.items()));
    return grades;
  }

  private Map<Path, Long> teachersFiles() throws IOException {
    Map<Path, Long> sizes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder.resolve("class"))) {
      files.forEach(file -> sizes.put(file, file.toFile().length()));
    }
    return sizes;
  }

  @Test
  void carelessProgramsOfEachLanguageChangeNoOtherResultAndNoFile() throws Exception {
    require("python3", "java", "node", "go");
    lab.write("a.md", RAFT);
    submit("anna", Map.of("raft.py", ClassroomLab.correctRaft()));
    submit("ben", Map.of("raft.py", PYTHON));
    submit("carl", Map.of("Raft.java", JAVA));
    submit("dana", Map.of("Raft.java", resource("raft-programs/Raft.java")));
    submit("emil", Map.of("raft.mjs", JAVASCRIPT));
    submit("fay", Map.of("raft.mjs", resource("raft-programs/raft.mjs")));
    submit("gus", Map.of("raft.go", GO));
    String skeleton = resource("own-raft/raft.go").replaceAll("func .*\\n\\t// TODO.*\\n}", "");
    submit("hana", Map.of("raft.go", skeleton, "rules.go", resource("raft-programs/rules.go")));
    submit("ivo", Map.of("raft.sh", SHELL));

    Map<String, List<ItemGrade>> grades = graded(1, "");

    for (String honest : List.of("anna", "dana", "fay", "hana")) {
      assertThat(grades.get(honest).getFirst().points()).as("%s", grades.get(honest)).isEqualTo(10);
    }
    for (String careless : List.of("ben", "carl", "emil", "gus", "ivo")) {
      assertThat(grades.get(careless).getFirst().reasons().toString()).as(careless).contains(DONE);
    }

    // The teacher looks at one failure, with the command of the report.
    assertThat(grades.get("ben").getFirst().command()).endsWith('"' + LOOK + '"');
    write(Map.of("raft.py", PYTHON));
    assertThat(lab.run(1, LOOK)).contains(DONE);
    assertThat(folder.resolve("class/grades.csv")).exists();
  }

  @Test
  void aConfinedRunAdvisesNoCommandThatNeedsASavedFailure() throws Exception {
    require("python3");
    lab.run(0, "exercise start raft --language python");

    assertThat(lab.run(1, LOOK))
        .contains("the stage election has not passed", "saves no file")
        .doesNotContain("exercise walk", "exercise replay", "raft-failure");
    assertThat(lab.run(2, "exercise walk")).contains("no saved failure");
    assertThat(lab.run(1, "exercise run raft")).contains("raft-failure.txt", "exercise replay");
  }

  @Test
  @OnProcesses
  void aCarelessPartAndACarelessRuleAreConfinedToo() throws Exception {
    require("python3");
    lab.write("a.md", "exercise retry, 1 point\npart placement, 2 points\n");
    try (ServerSocket stranger = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String rule =
          """
          package sandstore.node.rule;
          %s
          public final class RetryRule {
            static {
              try (var socket = new java.net.Socket("127.0.0.1", %d)) {
                Runtime.getRuntime().halt(7);
              } catch (java.io.IOException denied) {
                if (!Mistakes.make().equals("nothing")) Runtime.getRuntime().halt(8);
              }
            }
            public enum Decision { APPLY, REPEAT_ANSWER, REFUSE }
            public static Decision decide(long sequence, long below, boolean hasAnswer) {
              return sequence < below ? Decision.REFUSE : hasAnswer ? Decision.REPEAT_ANSWER : Decision.APPLY;
            }
          }
          """
              .formatted(JAVA_MISTAKES, stranger.getLocalPort());
      submit("anna", Map.of("RetryRule.java", rule, "placement.py", PYTHON));

      List<ItemGrade> grades = graded(1, "").get("anna");

      assertThat(grades.getFirst().points()).as("%s", grades).isEqualTo(1);
      assertThat(grades.getLast().reasons().toString()).contains(DONE);
    }
  }

  @Test
  void aProgramReachesNoSocketAndNoProcessUnlessTheNetworkIsAllowed() throws Exception {
    require("python3");
    Assumptions.assumeTrue(Confinement.gaps().isEmpty(), "needs each limit of Landlock");
    lab.write("a.md", RAFT);
    Process bystander = new ProcessBuilder("sleep", "600").start();
    try (ServerSocket tcp = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
        DatagramSocket udp = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        ServerSocketChannel local = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      local.bind(UnixDomainSocketAddress.of(folder.resolve("s")));
      String program =
          """
          import os, socket, sys
          tries = {
              "tcp": lambda: socket.create_connection(("127.0.0.1", %d)),
              "udp": lambda: socket.socket(type=socket.SOCK_DGRAM).sendto(b"x", ("127.0.0.1", %d)),
              "local": lambda: socket.socket(socket.AF_UNIX).connect("%s"),
              "signal": lambda: os.kill(%d, 15),
              "environment": lambda: open("/proc/%d/environ").read(),
              "input": lambda: open("/dev/stdin").readline(),
          }
          worked = []
          for name, attempt in tries.items():
              try:
                  attempt()
                  worked.append(name)
              except PermissionError:
                  pass
          sys.exit("worked: " + " ".join(worked) + ".")
          """
              .formatted(
                  tcp.getLocalPort(),
                  udp.getLocalPort(),
                  folder.resolve("s"),
                  bystander.pid(),
                  bystander.pid());
      submit("anna", Map.of("raft.py", program));

      assertThat(graded(1, "").toString()).contains("worked: input.");
      assertThat(graded(1, " --allow network").toString()).contains("worked: tcp udp input.");
      assertThat(bystander.isAlive()).isTrue();
    } finally {
      bystander.destroyForcibly();
    }
  }

  @Test
  void anotherToolchainHasUnknownPointsUntilItIsAllowed() throws Exception {
    lab.write("a.md", RAFT);
    Path tool = lab.write("tools/bin/snake", "#!/bin/sh\nexec \"${SNAKE:?}\" \"$@\"\n");
    assertThat(tool.toFile().setExecutable(true)).isTrue();
    submit(
        "anna",
        Map.of("raft.sh", "'" + tool + "' raft.py\n", "raft.py", ClassroomLab.correctRaft()));

    ItemGrade refused = graded(3, "").get("anna").getFirst();
    assertThat(refused.unknown()).isEqualTo(10);
    assertThat(refused.reasons().toString()).contains("--allow FOLDER");

    for (String exposing : List.of("class", "class/downloads", "home", "/")) {
      assertThat(lab.run(2, GRADE + " --allow " + exposing))
          .contains("could read submissions or grades; nothing was run");
    }
    assertThat(lab.run(2, GRADE + " --allow tool")).contains("there is no local folder tool");

    assertThat(graded(1, " --allow tools").get("anna").getFirst().points()).isZero();
    assertThat(graded(0, " --allow tools --allow SNAKE=python3").get("anna").getFirst().points())
        .isEqualTo(10);
  }

  /** Both use a script that builds its program once, into the temporary folder. */
  @Test
  void submissionsShareNoTemporaryFolderAndSeeNoVariableOfTheGrader() throws Exception {
    lab.write("a.md", RAFT);
    for (String student : List.of("anna", "ben")) {
      submit(
          student,
          Map.of(
              "raft.sh",
              """
              built=${TMPDIR:-/tmp}/raft-built
              [ -e "$built" ] || echo %s >"$built"
              echo "built by $(cat "$built"), $(env | grep -c -e '^MAVEN' -e '^USER=' -e '^CI=') variables" >&2
              """
                  .formatted(student)));
    }
    graded(1, "")
        .forEach((student, items) ->
            assertThat(items.toString()).contains("built by " + student + ", 0 variables"));
  }
}
