// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.figures;

import com.google.auto.service.AutoService;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.figures.ProcessMeter;

/** Compares {@code put -r} and {@code get -r} of many small files with a tenth of them. */
@AutoService(BenchmarkSuite.class)
public final class FolderSuite extends BenchmarkSuite {
  /** The memory is that of the lab and its nodes after both commands. */
  private record Cost(double putSeconds, double getSeconds, double memoryMiB) {}

  public FolderSuite() {
    super("folders", 94, Runs.ON_REQUEST);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    Path folder = Files.createDirectories(bed.settings().home().resolve("folders"));
    ListMultimap<String, Double> ratios = LinkedListMultimap.create();
    ListMultimap<String, Double> rates = LinkedListMultimap.create();
    int fewFiles = Math.max(1, bed.files() / 10);
    try {
      Path small = SmallFileTree.write(folder, fewFiles);
      Path large = SmallFileTree.write(folder, bed.files());
      for (int i = 1; i <= bed.times(); i++) {
        bed.progress().accept("copying folders, " + i + " of " + bed.times());
        Cost few = copy(small, folder);
        Cost many = copy(large, folder);
        rates.put("put -r", fewFiles / few.putSeconds());
        rates.put("get -r", fewFiles / few.getSeconds());
        ratios.put("time of put -r", many.putSeconds() / few.putSeconds());
        ratios.put("time of get -r", many.getSeconds() / few.getSeconds());
        ratios.put("memory (PSS)", many.memoryMiB() / few.memoryMiB());
      }
    } finally {
      // Only now: a file system creates files slowly after many deletions.
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
    return Stream.concat(
            rates.keySet().stream()
                .map(n ->
                    new MeasuredFigure(n + ", " + fewFiles + " files", rates.get(n), "files/s")),
            ratios.keySet().stream()
                .map(n -> new MeasuredFigure(n + ", all : a tenth", ratios.get(n), "x")))
        .toList();
  }

  private static Cost copy(Path tree, Path folder) throws IOException, InterruptedException {
    Path home = Files.createTempDirectory(folder, "home").toAbsolutePath();
    try (PromptProcess lab =
        PromptProcess.start(home, "--json")
            .orElseThrow(() -> new IOException("this suite needs a prompt of lab-shell/lab"))) {
      var unused = lab.seconds("up raft");
      return new Cost(
          lab.seconds("put -r \"" + tree + "\" /tree"),
          lab.seconds("get -r /tree \"" + home.resolve("tree") + "\""),
          ProcessMeter.proportionalMiB(lab.pids()));
    }
  }
}
