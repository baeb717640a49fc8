// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.client.Sandstore;
import sandstore.lab.CommandCatalog;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.CommandResult;
import sandstore.lessons.catalog.AddedLessons;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.work.PracticeProgress;
import sandstore.proto.Event;
import sandstore.wire.DefiniteFailure;

/**
 * Runs every command with its defaults, and the long commands to their end. If one makes files in
 * the working folder or the home, the user edits them, and the command runs again. She also takes
 * their names, and those in the store, for files of her own. No command may change a file of the
 * user that it does not name as its target.
 */
@Tag("slow")
class BystandersTest {
  private static final String MINE = "a file of the user\n";
  private static final String NOTE = "\n# a note of the user\n";

  /** A command that takes longer gets Ctrl-C, which must not harm a file either. */
  private static final Duration PATIENCE = Duration.ofMillis(700);

  /** They exist to change the files that they name. */
  private static final String CHANGES_ITS_TARGET =
      "(get|put|append|cp|mv|rm|restore|corrupt|s3) .*";

  /** They need {@code --force} even for their own output. */
  private static final String NEVER_REPLACES = "(lesson site|assignment autograder) .*";

  private static final String PLAYS_LESSONS = "(lesson|puzzle) (site|test).*";

  private static final String STARTS_LOAD = "(users|workload) start.*";

  /** The user's cluster, and the files that the lab has open. */
  private static final String IN_USE =
      "lab\\.lock|token|cluster\\.properties|node[0-9]+(\\.born)?|\\.sandstore";

  /** Names that earlier versions used, or that these lines do not cause. */
  private static final List<String> MORE_IN_HOME =
      List.of(
          "trials/2026/results.csv",
          "lesson/plan.md",
          "before-recovery/notes.txt",
          "addresses",
          "door",
          "pids",
          "history",
          "lab.log",
          "cluster.clock",
          "practice.txt",
          "drill.txt",
          "plain-lessons",
          "token.next",
          "node1.chunks.csv",
          "node2.generation-notes.txt",
          "node7/notes.txt");

  /** Each is the user's, and resembles a file of the lab. */
  private static final Map<String, String> LOOKALIKES =
      Map.of(
          "addresses", "# my servers\nnode1=db1.example:7001\nnode2=db2.example:7001\n",
          "serve.properties", "# my web server\nport=0\nport = 0\n",
          "lessons.txt", "done chapter-1 2026-03-01\ndone chapter-1 2026-04-07 again\n",
          "practice.txt", "read\n",
          "added-lessons/tiny.md", "my draft\n",
          "lesson-work/tiny/01/notes.txt", "my notes\n",
          "node2/node.properties", "node=node2\n",
          "node3.chunks/2026-03-01.txt", "my notes\n");

  /** They take longer than {@link #PATIENCE}, or write files only with options. */
  private static final List<String> LONG_LINES =
      List.of(
          "experiment run one --csv table.csv",
          "experiment show one --csv one.csv --svg one.svg --html one.html",
          "lesson export course.md",
          "lesson grade downloads --report grades.csv",
          "lesson grade downloads --report class.md",
          "lesson test tiny.md --report tests.xml --transcript transcripts",
          "lesson site site tiny.md",
          "assignment submit work.zip",
          "assignment grade week.md work.zip --report week.csv --report week.json",
          "soak --topology replicated --seeds 1 --seconds 5 --rate 5 --nemesis delays");

  private static final String TINY_LESSON =
      """
      ---
      format: 6
      id: tiny
      title: One file
      topology: basic
      nodes: 1
      minutes: 1
      concepts: [file]
      sources: [none]
      ---
      # One file

      ## Store it

      ```try id=store within=10s
      Store a file.
      check stored: node('node1').files > 0
      step stored: put --text a /a
      ```

      ```hint for=store
      1. Use put.
      ```
      """;

  @TempDir Path scratch;

  private final Map<Path, byte[]> local = new TreeMap<>();
  private final Set<String> stored = new TreeSet<>();
  private final Set<String> everStored = new TreeSet<>();
  private final AtomicLong writes = new AtomicLong();
  private final SortedSet<String> written = new ConcurrentSkipListSet<>();

  @Test
  void noCommandChangesAFileThatItDoesNotName() throws Exception {
    Path work = Files.createDirectories(scratch.toRealPath().resolve("work"));
    Path home = work.resolveSibling("home");
    for (String name : MORE_IN_HOME) {
      plant(home.resolve(name), MINE);
    }
    Set<String> repeated = new TreeSet<>();
    try (Lab lab = new LocalLab(TestNodes.settings(work).withFolders(home, work))) {
      lab.runOrThrow("up raft; serve s3 --port 0; put --text mine /first");
      var unused = lab.listen((event, view) -> noteWrite(event.event())); // until the lab ends
      written.add("/first");
      for (String line : DefaultLines.of(CommandCatalog.load())) {
        runAndCheck(lab, line);
        List<Path> made = newFiles(work, home);
        if (!made.isEmpty()) {
          for (Path file : made) {
            edit(file);
          }
          runAndCheck(lab, line);
          takeNames(made);
        }
        if (takeStoredNames(lab) || !made.isEmpty()) {
          repeated.add(line);
          runAndCheck(lab, line);
        }
      }
      lab.runOrThrow("down; reset");
    }
    assertThat(changedLocally()).as("local files after reset").isEmpty();
    assertThat(repeated).contains("lesson export course.md", "users start", "export run.html");
  }

  @Test
  void aLongCommandReplacesItsOwnOutputButNoEditedFile() throws Exception {
    Path work = Files.createDirectories(scratch.toRealPath().resolve("work"));
    plant(work.resolve("tiny.md"), TINY_LESSON);
    plant(work.resolve("week.md"), "lesson tiny.md, 10 points\n");
    plant(work.resolve("downloads/anna.zip"), "no zip");
    for (String name : List.of("one", "two")) {
      plant(work.resolve(name + ".experiment"), "up basic\ntrials 1\n  measure a: mkdir /a\n");
    }
    try (Lab lab = new LocalLab(TestNodes.settings(work).withFolders(scratch.resolve("h"), work))) {
      lab.runOrThrow("assignment start week.md --student anna");
      for (String line : LONG_LINES) {
        editEachOutputAndRepeat(lab, line, work);
      }
      for (String line :
          List.of(
              "experiment run two --csv table.csv",
              "lesson grade work.zip --report table.csv",
              "assignment grade week.md work.zip --report class.md",
              "lesson export class.md")) {
        assertThat(lab.run(line, reply -> {}).message()).as(line).contains("exists already");
      }
    }
    assertThat(changedLocally()).isEmpty();
  }

  /** The command only copies the lab and its Java, so small files stand for both. */
  @Test
  void anAutograderReplacesNoEditedFile() throws Exception {
    Path work = Files.createDirectories(scratch.toRealPath().resolve("work"));
    plant(work.resolve("week.md"), "puzzle no-leader, 10 points\n");
    plant(
        work.resolve("runtime/bin/java"),
        "\177ELF\2" + "\0".repeat(13) + ">\0/lib64/ld-linux-x86-64.so.2\0");
    plant(work.resolve("lab.jar"), "");
    System.setProperty("lab.jar", work.resolve("lab.jar").toString());
    try (Lab lab = new LocalLab(TestNodes.settings(work).withFolders(scratch.resolve("h"), work))) {
      for (String target : List.of("grader.zip --java runtime", "classroom --for classroom50")) {
        editEachOutputAndRepeat(lab, "assignment autograder week.md " + target, work);
      }
    } finally {
      System.clearProperty("lab.jar");
    }
  }

  @Test
  void filesThatLookLikeTheLabsStay() throws Exception {
    Path home = scratch.toRealPath().resolve("project");
    for (var file : LOOKALIKES.entrySet()) {
      plant(home.resolve(file.getKey()), file.getValue());
    }
    plant(home.resolve("tiny.md"), TINY_LESSON);
    for (int start = 1; start <= 2; start++) {
      try (Lab lab = new LocalLab(TestNodes.settings(home).withFolders(home, home))) {
        lab.runOrThrow("lesson start tiny.md --again; put --text a /a; lesson quit");
        lab.runOrThrow("lesson submit " + start + ".zip tiny; up basic; serve s3 --port 0");
        Sandstore.connect(home).close();
        new PracticeProgress(home).finish("retry");
        lab.runOrThrow("down; reset");
      }
      assertThat(changedLocally()).as("after start %s", start).isEmpty();
    }
    assertThat(new AddedLessons(home).all()).map(Lesson::id).containsExactly("tiny");
    assertThat(new PracticeProgress(home).finished()).contains("retry");
  }

  private void editEachOutputAndRepeat(Lab lab, String line, Path work) throws IOException {
    CommandResult first = lab.run(line, reply -> {});
    List<Path> made = newFiles(work);
    assertThat(made).as("the files of %s: %s", line, first.message()).isNotEmpty();
    assertThat(lab.run(line, reply -> {}).status() == 2)
        .as("whether %s refuses its own files", line)
        .isEqualTo(line.matches(NEVER_REPLACES));
    for (Path file : made) {
      byte[] written = Files.readAllBytes(file);
      edit(file);
      var _ = lab.run(line, reply -> {});
      assertThat(changedLocally()).as("after %s", line).isEmpty();
      local.remove(file);
      Files.write(file, written);
    }
    for (Path file : newFiles(work)) {
      local.put(file, Files.readAllBytes(file));
    }
  }

  private void runAndCheck(Lab lab, String line) throws IOException, InterruptedException {
    run(lab, line);
    local.keySet().removeIf(file -> isTarget(line, file.toString()));
    stored.removeIf(path -> isTarget(line, path));
    assertThat(changedLocally()).as("local files after %s", line).isEmpty();
    assertThat(changedInStore(lab)).as("stored files after %s", line).isEmpty();
  }

  /** The files in these folders and their subfolders that the user has not touched. */
  private List<Path> newFiles(Path... folders) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path folder : folders) {
      for (Path entry : MoreFiles.listFiles(folder)) {
        if (!String.valueOf(entry.getFileName()).matches(IN_USE)) {
          try (Stream<Path> tree = Files.walk(entry)) {
            tree.filter(file -> Files.isRegularFile(file) && !local.containsKey(file))
                .forEach(found::add);
          }
        }
      }
    }
    return found;
  }

  private void edit(Path file) throws IOException {
    Files.writeString(file, NOTE, StandardOpenOption.APPEND);
    local.put(file, Files.readAllBytes(file));
  }

  /** Replaces these files, and puts another one beside each. */
  private void takeNames(List<Path> files) throws IOException {
    for (Path file : files) {
      plant(file, MINE);
      plant(file.resolveSibling("my-notes.txt"), MINE);
    }
  }

  private void plant(Path file, String text) throws IOException {
    MoreFiles.createParentDirectories(file);
    Files.writeString(file, text);
    local.put(file, text.getBytes(UTF_8));
  }

  /** A load writes thousands of files into one folder, of which a few are enough. */
  private void noteWrite(Event event) {
    String path = event.getFileCommitted().getPath();
    writes.addAndGet(path.isEmpty() ? 0 : 1);
    String top = path.substring(0, path.indexOf('/', 1) + 1);
    if (!path.isEmpty()
        && !path.startsWith("/%")
        && (top.isEmpty() || written.subSet(top, top + Character.MAX_VALUE).size() < 2)) {
      written.add(path);
    }
  }

  /** The restart makes the lab forget which of these names it has used. */
  private boolean takeStoredNames(Lab lab) throws IOException, InterruptedException {
    List<String> taken = new ArrayList<>();
    try (Sandstore store = Sandstore.connect(lab.home())) {
      for (String path : written) {
        String folder = path.substring(0, path.lastIndexOf('/') + 1);
        if (everStored.add(path) && lab.run("mkdir -p " + folder, reply -> {}).status() == 0) {
          store.put(MINE.getBytes(UTF_8), path);
          taken.add(path);
        }
      }
    }
    stored.addAll(taken);
    if (!taken.isEmpty()) {
      lab.runOrThrow("down; up");
    }
    return !taken.isEmpty();
  }

  /** Runs the line, and brings the user's cluster back to a state in which commands work. */
  private void run(Lab lab, String line) {
    long writesBefore = writes.get();
    FutureTask<CommandResult> result = new FutureTask<>(() -> lab.run(line, reply -> {}));
    Thread command = new Thread(result);
    command.start();
    Uninterruptibles.joinUninterruptibly(command, PATIENCE);
    command.interrupt();
    int status = Futures.getUnchecked(result).status();
    if (line.matches(PLAYS_LESSONS)) {
      assertThat(
              Objects.requireNonNullElse(LabHome.trials(lab.home()).toFile().list(), new String[0]))
          .as("the clusters that %s has left after Ctrl-C", line)
          .noneMatch(folder -> folder.startsWith("lesson"));
    }
    if (status == 2) {
      return;
    }
    if (status == 0 && line.matches(STARTS_LOAD)) {
      await().until(() -> writes.get() > writesBefore);
    }
    lab.jobs().cancelAll();
    for (String tidy :
        List.of(
            "drill quit",
            "review quit",
            "lesson quit",
            "up",
            "clock run",
            "nemesis stop",
            "workload stop",
            "users stop",
            "incident give-up",
            "heal",
            "resume all",
            "start all",
            "cd /")) {
      var unused = lab.run(tidy, reply -> {});
    }
    await().until(() -> lab.view().leader().isPresent());
  }

  private static boolean isTarget(String line, String file) {
    return line.matches(CHANGES_ITS_TARGET)
        && Stream.of(line.split(" ", -1))
            .skip(1)
            .flatMap(word -> Stream.of(word.split("/", -1)))
            .anyMatch(name -> !name.isEmpty() && (file + "/").contains("/" + name + "/"));
  }

  private List<Path> changedLocally() throws IOException {
    List<Path> changed = new ArrayList<>();
    for (Path file : local.keySet()) {
      if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
          || !Arrays.equals(local.get(file), Files.readAllBytes(file))) {
        changed.add(file);
      }
    }
    return changed;
  }

  private List<String> changedInStore(Lab lab) throws IOException, InterruptedException {
    List<String> changed = new ArrayList<>();
    try (Sandstore store = Sandstore.connect(lab.home())) {
      for (String path : stored) {
        try {
          if (!MINE.equals(new String(store.get(path), UTF_8))) {
            changed.add(path);
          }
        } catch (DefiniteFailure gone) {
          changed.add(path + ": " + gone.getMessage());
        }
      }
    }
    return changed;
  }
}
