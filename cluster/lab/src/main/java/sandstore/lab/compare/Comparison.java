package sandstore.lab.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import sandstore.lab.LabSettings;

/**
 * Starts Sandstore and HDFS, compares them, and stops them.
 *
 * @param settings their home must hold nothing else
 * @param hdfs the folder in which Maven built the HDFS driver
 * @param times the number of measured pairs of passes for each task
 */
public record Comparison(LabSettings settings, Path hdfs, int times, Consumer<String> progress) {
  /** What an answer guarantees on each side. */
  public static final String GUARANTEES =
      "written: 3 copies, each fsynced before the answer; ours also hashes (SHA-256) and fsyncs "
          + "metadata on 2 of 3 nodes; read: checksums verified; "
          + "ours linearizable";

  /** The result, as text and as JSON fields. */
  public record Table(List<String> text, List<Map<String, Object>> rows) {}

  /**
   * Runs the comparison.
   *
   * @param words selects the tasks whose name contains one of them; all tasks if empty
   */
  public Table run(List<String> words) throws IOException, InterruptedException {
    List<String> wanted = words.stream().map(w -> w.toLowerCase(Locale.ROOT)).toList();
    List<ComparisonTask> tasks =
        ComparisonRound.TASKS.stream()
            .filter(task -> wanted.isEmpty() || wanted.stream().anyMatch(task.name()::contains))
            .toList();
    Path folder = settings.home().resolve("hdfs-" + ProcessHandle.current().pid());
    progress.accept("starting HDFS and three nodes");
    List<TaskResult> results;
    try (StoreSide theirs = HdfsSide.start(settings.java(), hdfs, folder);
        StoreSide ours = SandstoreSide.start(settings)) {
      results = new ComparisonRound(ours, theirs, times, progress).run(tasks);
    }
    List<String> text = new ArrayList<>();
    text.add(TaskResult.HEADER);
    results.forEach(result -> text.add(result.describe()));
    text.add(GUARANTEES);
    return new Table(text, results.stream().map(TaskResult::fields).toList());
  }
}
