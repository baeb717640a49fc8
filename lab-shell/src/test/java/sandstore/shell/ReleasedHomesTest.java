package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.LongForm;
import sandstore.OnProcesses;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.shell.reply.PlainPrinter;

/**
 * What the released versions wrote can be opened, and what programs read of its answers is there.
 * The files in {@code released/} were written by those versions and are never edited.
 */
@Tag("slow")
class ReleasedHomesTest {
  /** Of each type in conditions. */
  private static final Map<String, String> VALUES =
      Map.of(
          "string", "''",
          "int", "0",
          "bool", "true",
          "list(string)", "['']",
          "map(int)", "{'': 0}",
          "map(map(string))", "{'': {'': ''}}");

  private static final Map<String, String> LISTS =
      Map.of("Node", "nodes", "Fault", "faults", "Held", "held", "Election", "elections");

  private static final Map<String, String> FUNCTIONS =
      Map.of(
          "node", "node('node1').alive", "job", "job(1).done", "operations", "operations.ok > 0");

  /** Commands that answer with each kind of result; the last one fails. */
  private static final List<String> ANSWERS =
      List.of(
          "put --text a /f",
          "cut node1 -> node2; hold PreVote node1 -> node2; status; held; heal",
          "wait underReplicated == 0 && files > 0 within 60s; status",
          "sample 1KiB S &",
          "wait job 2",
          "jobs",
          "as node1; votes; log; log node1; messages; events --limit 5; metrics; member",
          "chunks; chunks /f; ls /; stat /f; quota /docs; repair; check; invariants",
          "why leader; describe; doctor; help kill",
          "incident list; lesson list; nemesis list; workload list",
          "cat /none");

  @TempDir private Path folder;

  private static InputStream resource(String name) {
    return Objects.requireNonNull(ReleasedHomesTest.class.getResourceAsStream("/released/" + name));
  }

  private static List<String> lines(String name) throws IOException {
    try (InputStream in = resource(name)) {
      return new String(in.readAllBytes(), UTF_8).lines().toList();
    }
  }

  private void unpack(String name) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(resource(name + ".zip"))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = folder.resolve("home").resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(path);
        } else {
          Files.createDirectories(path.getParent());
          Files.copy(zip, path);
        }
      }
    }
  }

  /** Plays a script in this JVM, up to its first failure. */
  private LabProcess.Answer run(List<String> script) throws Exception {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var printer =
        new PlainPrinter(
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false,
            false,
            System::nanoTime);
    HomeFolder.open(folder.resolve("home"));
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      int status = new Script(lab::run, printer, false).run(String.join("; ", script)).status();
      return new LabProcess.Answer(status, out.toString(UTF_8), err.toString(UTF_8));
    }
  }

  private void copyIsWhole() throws Exception {
    String sum = lines("copy.sha256").get(0).split(" ")[0];
    byte[] copy = Files.readAllBytes(folder.resolve("copy.bin"));
    assertThat(Hashing.sha256().hashBytes(copy)).hasToString(sum);
  }

  @ParameterizedTest
  @ValueSource(strings = {"basic", "replicated"})
  void aHomeIsWholeBesideFilesOfTheUser(String topology) throws Exception {
    unpack(topology);
    List<String> script = new ArrayList<>(List.of("up " + topology));
    script.addAll(lines("check.lab"));
    script.add("reset");
    List<Path> ofUser =
        Stream.of("addresses", "door", "trials/a.csv", "lesson/plan.md", "node7/notes.txt")
            .map(folder.resolve("home")::resolve)
            .toList();
    for (Path file : ofUser) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, "mine");
    }

    LabProcess.Answer answer = run(script);

    assertThat(answer.err()).doesNotContain("failed", "refused");
    assertThat(answer.status()).isZero();
    assertThat(answer.out().lines()).contains("hello", "two-three", "deep", "after");
    copyIsWhole();
    assertThat(ofUser).allSatisfy(file -> assertThat(file).hasContent("mine"));
    assertThat(folder.resolve("home/node1")).doesNotExist();
  }

  /** The same for Raft, with all that programs may rely on, on the one cluster. */
  @Test
  @LongForm
  void aHomeOfRaftIsWholeAndAnswersAsBefore() throws Exception {
    unpack("raft");
    List<String> script = new ArrayList<>(List.of("up raft"));
    script.addAll(lines("check.lab"));
    script.remove("down");
    script.add("sample 1KiB S &"); // the job that conditions name
    lines("conditions.txt").stream()
        .filter(line -> !line.startsWith("seen ")) // a word of lessons alone
        .forEach(line -> script.add("expect " + condition(line)));
    script.addAll(ANSWERS);

    Path file = Files.write(folder.resolve("script.lab"), script);
    LabProcess.Answer answer =
        new EmbeddedProgram(folder)
            .run("--home", folder.resolve("home").toString(), "--json", file.toString());

    assertThat(answer.out().lines().filter(line -> line.contains("\"kind\":\"failure\"")))
        .singleElement()
        .asString()
        .contains("/none");
    assertThat(answer.status()).isEqualTo(2);
    copyIsWhole();
    Set<String> fields = JsonFields.of(answer.out().lines());
    assertThat(fields).containsAll(JsonFields.listed(lines("json-fields.txt")));
  }

  @Test
  void homesOfFormats2And3AreWholeAndTheirEntriesReplayAsTheyDid() throws Exception {
    Path properties = folder.resolve("home/cluster.properties");
    unpack("56c78128/format2");
    assertThat(run(onFreePort("56c78128/format2.lab")).status()).isZero();
    assertThat(properties).content().contains("format=2");

    Files.move(folder.resolve("home"), folder.resolve("format2"));
    unpack("56c78128/format3");
    List<String> script = new ArrayList<>(lines("56c78128/format3.lab"));
    script.add(
        script.indexOf("down"),
        "ls --versions /m; ls --versions /w/x; restore /m --version 1; ls --versions /m");
    LabProcess.Answer answer = run(script);
    assertThat(answer.status()).as(answer.err()).isZero();
    assertThat(
            answer
                .out()
                .lines()
                .filter(line -> line.startsWith("  version "))
                .map(line -> line.substring(10, 11)))
        .containsExactly("3", "1", "2", "4", "3", "1");
    assertThat(properties).content().contains("format=7");

    assertSums(lines("56c78128/files.sha256"));
  }

  /** Each script fetches files whose names begin with the name of its home. */
  @ParameterizedTest
  @ValueSource(strings = {"s3", "sites", "recovered"})
  void aHomeOfFormat6IsWhole(String name) throws Exception {
    unpack("393613fe/" + name);

    LabProcess.Answer answer = run(onFreePort("393613fe/" + name + ".lab"));

    assertThat(answer.status()).as(answer.err()).isZero();
    assertThat(folder.resolve("home/cluster.properties")).content().contains("format=7");
    assertSums(
        lines("393613fe/files.sha256").stream()
            .filter(line -> line.contains(" " + name + "-"))
            .toList());
  }

  @Test
  void aHomeOfFormat7IsWhole() throws Exception {
    unpack("1037146e/format7");
    LabProcess.Answer answer = run(lines("1037146e/format7.lab"));
    assertThat(answer.status()).as(answer.err()).isZero();
    assertSums(
        lines("1037146e/files.sha256").stream().filter(line -> line.contains(" f7-")).toList());
  }

  @Test
  void aHomeThatWasWrittenInStepsIsWhole() throws Exception {
    unpack("83c5c4fb/clock");
    assertThat(outputOf(lines("83c5c4fb/clock.lab")).lines()).contains("first", "stepped");
  }

  @Test
  void aBegunLessonResumesAtItsTask() throws Exception {
    unpack("83c5c4fb/lesson");
    assertThat(outputOf(lines("83c5c4fb/resume.lab")))
        .contains("── Terms", "Bring it back", "has learned of the new term");
  }

  @Test
  void aScriptPlaysTwoScreensOfALesson() throws Exception {
    List<String> script = new ArrayList<>(lines("83c5c4fb/play.lab"));
    script.add("lesson quit; lesson grade student.zip");
    assertThat(outputOf(script)).containsPattern(" 1 +2 of 6 +0 of 1");
  }

  @Test
  void aLessonOfFormat4HasNoMistakes() throws Exception {
    Files.write(folder.resolve("chain.md"), lines("83c5c4fb/chain.lesson.md.txt"));
    assertThat(outputOf(List.of("lesson lint chain.md"))).contains("no mistakes");
  }

  @Test
  @Tag("prove")
  void aLessonOfFormat4PassesItsTest() throws Exception {
    Files.write(folder.resolve("chain.md"), lines("83c5c4fb/chain.lesson.md.txt"));
    assertThat(outputOf(List.of("lesson test chain.md"))).contains("outside-chain");
  }

  @Test
  void aHomeOfFourNodesIsWhole() throws Exception {
    unpack("d3c3d761/files");
    assertThat(outputOf(lines("d3c3d761/files.lab")).lines())
        .containsSubsequence("first", "recorded", "beta");
  }

  @Test
  void aLeaderlessHomeKeepsItsValuesSiblingsAndTombstones() throws Exception {
    unpack("936bdf68/keys");
    String output = outputOf(lines("936bdf68/keys.lab"));
    assertThat(output.lines()).containsSubsequence("kept", "book,mug,pen");
    assertThat(output)
        .contains("/cart has 2 siblings", "  book,pen\n", "  book,mug\n")
        .doesNotContain("/gone");
    LabProcess.Answer deleted = run(List.of("up", "cat /gone"));
    assertThat(deleted.out() + deleted.err()).containsPattern("/gone (was deleted|does not exist)");
  }

  @Test
  @Tag("prove")
  @OnProcesses
  void aLessonOfFormat5PassesItsTest() throws Exception {
    Files.copy(resource("d3c3d761/own.lesson.md.txt"), folder.resolve("own.lesson.md"));
    assertThat(outputOf(List.of("lesson test own.lesson.md"))).contains("own-sleeper");
  }

  @Test
  @OnProcesses
  void aScriptPlaysALessonOfFormat5AndSubmitsIt() throws Exception {
    Files.copy(resource("d3c3d761/own.lesson.md.txt"), folder.resolve("own.lesson.md"));
    assertThat(outputOf(List.of("lesson lint own.lesson.md"))).contains("no mistakes");
    List<String> script = new ArrayList<>(lines("d3c3d761/play.lab"));
    script.add("lesson grade student.zip --lessons .");
    assertThat(outputOf(script)).containsPattern(" 1 +2 of 2 +1 of 2 +1");
  }

  private String outputOf(List<String> script) throws Exception {
    LabProcess.Answer answer = run(script);
    assertThat(answer.status()).as(answer.out() + answer.err()).isZero();
    return answer.out();
  }

  private static List<String> onFreePort(String script) throws IOException {
    return lines(script).stream()
        .map(line -> line.equals("serve s3") ? "serve s3 --port 0" : line)
        .toList();
  }

  /** The lines are those of {@code sha256sum}. */
  private void assertSums(List<String> sums) throws IOException {
    assertThat(sums).isNotEmpty();
    for (String line : sums) {
      String[] sumAndName = line.split(" +", 2);
      assertThat(Hashing.sha256().hashBytes(Files.readAllBytes(folder.resolve(sumAndName[1]))))
          .as(line)
          .hasToString(sumAndName[0]);
    }
  }

  /** A condition that is true whatever the cluster is like, if the name has this type. */
  private static String condition(String line) {
    String[] both = line.split(" : ");
    int dot = both[0].indexOf('.');
    String owner = dot < 0 ? "" : both[0].substring(0, dot);
    String name = both[0].substring(dot + 1);
    String value = VALUES.get(both[1]);
    String compared = value == null ? name + ".size() == 0" : "x." + name + " == " + value;
    return switch (owner) {
          case "" -> FUNCTIONS.getOrDefault(name, compared.replace("x.", ""));
          case "Operations" -> compared.replace("x.", "operations.");
          case "Job" -> compared.replace("x.", "job(1).");
          default -> LISTS.get(owner) + ".all(x, " + compared + ")";
        }
        + " || true";
  }
}
