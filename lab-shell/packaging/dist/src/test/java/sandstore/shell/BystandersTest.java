// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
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
import sandstore.lab.reply.CommandResult;
import sandstore.proto.Event;
import sandstore.wire.DefiniteFailure;

/**
 * Runs every command with its defaults. If it makes files in the working folder, the home or the
 * store, the user takes their names for files of her own, and the command runs again. No command
 * may change a file of the user that it does not name as its target.
 */
@Tag("slow")
@Tag("serial")
class BystandersTest {
  private static final String MINE = "a file of the user\n";

  /** A command that takes longer gets Ctrl-C, which must not harm a file either. */
  private static final Duration PATIENCE = Duration.ofMillis(700);

  /** They exist to change the files that they name. */
  private static final String CHANGES_ITS_TARGET =
      "(get|put|append|cp|mv|rm|restore|corrupt|s3) .*";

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

  @TempDir Path scratch;

  private final Set<Path> local = new TreeSet<>();
  private final Set<String> stored = new TreeSet<>();
  private final Set<String> everStored = new TreeSet<>();
  private final AtomicLong writes = new AtomicLong();
  private final SortedSet<String> written = new ConcurrentSkipListSet<>();

  @Test
  void noCommandChangesAFileThatItDoesNotName() throws Exception {
    Path work = Files.createDirectories(scratch.toRealPath().resolve("work"));
    Path home = work.resolveSibling("home");
    for (String name : MORE_IN_HOME) {
      plant(home.resolve(name));
    }
    Set<String> repeated = new TreeSet<>();
    try (Lab lab = new LocalLab(TestNodes.settings(work).withFolders(home, work))) {
      lab.runOrThrow("up raft; serve s3 --port 0; put --text mine /first");
      var unused = lab.listen((event, view) -> noteWrite(event.event())); // until the lab ends
      written.add("/first");
      for (String line : DefaultLines.of(CommandCatalog.load())) {
        runAndCheck(lab, line);
        List<Boolean> taken = List.of(takeNames(work), takeNames(home), takeStoredNames(lab));
        if (taken.contains(true)) {
          repeated.add(line);
          runAndCheck(lab, line);
        }
      }
      lab.runOrThrow("down; reset");
    }
    assertThat(changedLocally()).as("local files after reset").isEmpty();
    assertThat(repeated).contains("lesson export course.md", "users start", "export run.html");
  }

  private void runAndCheck(Lab lab, String line) throws IOException, InterruptedException {
    run(lab, line);
    local.removeIf(file -> isTarget(line, file.toString()));
    stored.removeIf(path -> isTarget(line, path));
    assertThat(changedLocally()).as("local files after %s", line).isEmpty();
    assertThat(changedInStore(lab)).as("stored files after %s", line).isEmpty();
  }

  /** Takes the new files of a folder and of its subfolders. Returns whether there was one. */
  private boolean takeNames(Path folder) throws IOException {
    int before = local.size();
    for (Path entry : list(folder)) {
      if (String.valueOf(entry.getFileName()).matches(IN_USE)) {
        continue;
      }
      if (Files.isDirectory(entry)) {
        plant(entry.resolve("notes.txt"));
      }
      for (Path file : Files.isDirectory(entry) ? list(entry) : List.of(entry)) {
        if (Files.isRegularFile(file)) {
          plant(file);
        }
      }
    }
    return local.size() > before;
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList();
    }
  }

  private void plant(Path file) throws IOException {
    if (local.add(file)) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, MINE);
    }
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
    for (Path file : local) {
      if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
          || !MINE.equals(new String(Files.readAllBytes(file), UTF_8))) {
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
