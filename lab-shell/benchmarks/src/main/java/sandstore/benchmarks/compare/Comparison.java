package sandstore.benchmarks.compare;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import sandstore.benchmarks.figures.SmallFileTree;
import sandstore.lab.LabSettings;

/**
 * Starts Sandstore and HDFS, compares them, and stops them.
 *
 * @param settings their home must hold nothing else
 * @param hdfs the folder in which Maven built the HDFS driver
 * @param times the number of measured pairs of passes for each task
 * @param maxWarmUp the limit for each warm-up of a side
 */
public record Comparison(
    LabSettings settings, Path hdfs, int times, Duration maxWarmUp, Consumer<String> progress) {
  /** What an answer guarantees on each side. */
  public static final String GUARANTEES =
      "written: 3 copies, each fsynced before the answer; ours also hashes (SHA-256) and fsyncs "
          + "metadata on 2 of 3 nodes; read: checksums verified; "
          + "ours linearizable";

  private static final String CODED_GUARANTEES =
      "written: 3 data and 2 parity parts on 5 nodes, each fsynced before the answer; ours also hashes (SHA-256) and fsyncs metadata on 3 of 5 nodes; read: checksums verified";

  /** The result, as text and as JSON fields. */
  public record Table(List<String> text, List<TaskFields> rows, String guarantees) {}

  /**
   * Runs the comparison.
   *
   * @param words selects the tasks whose name contains one of them; all tasks if empty
   * @param coded whether to compare erasure coding instead; it has its own tasks
   */
  public Table run(List<String> words, boolean coded) throws IOException, InterruptedException {
    List<String> wanted = words.stream().map(w -> w.toLowerCase(Locale.ROOT)).toList();
    List<ComparisonTask> tasks =
        ComparisonRound.TASKS.stream()
            .filter(task -> wanted.isEmpty() || wanted.stream().anyMatch(task.name()::contains))
            .toList();
    Path folder = settings.home().resolve("hdfs-" + ProcessHandle.current().pid());
    progress.accept("starting HDFS and " + (coded ? "five" : "three") + " nodes");
    List<TaskResult> results;
    Path tree = SmallFileTree.write(folder.resolve("local"), SmallFileTree.FILES);
    try (StoreSide theirs = HdfsSide.start(settings.java(), hdfs, folder, tree, coded);
        StoreSide ours = SandstoreSide.start(settings, tree, coded)) {
      BareFiles files = new BareFiles(settings.home());
      List<BareTask> limits =
          List.of(new DiskAlone(files), new BareChain(files), new BareGet(files));
      ComparisonRound round =
          new ComparisonRound(
              ours,
              theirs,
              limits,
              PendingDeletions.below(settings.home()),
              times,
              maxWarmUp,
              progress);
      results = coded ? round.runCoded() : round.run(tasks);
    }
    delete(folder);
    List<String> text = new ArrayList<>();
    text.add(TaskResult.HEADER);
    results.forEach(result -> text.add(result.describe()));
    String guarantees = coded ? CODED_GUARANTEES : GUARANTEES;
    text.add(guarantees);
    return new Table(text, results.stream().map(TaskResult::fields).toList(), guarantees);
  }

  /** Deletes the blocks and logs of HDFS. A failure must not cost the results. */
  private void delete(Path folder) {
    try {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      progress.accept("some files of HDFS stay in " + folder);
    }
  }
}
