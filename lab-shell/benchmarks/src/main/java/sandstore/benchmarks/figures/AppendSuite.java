// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.figures;

import com.google.auto.service.AutoService;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.figures.RandomBytes;
import sandstore.wire.NodeId;

/** Measures the disk space of 100 and of 1,000 appends of 1 KB, with all versions kept. */
@AutoService(BenchmarkSuite.class)
public final class AppendSuite extends BenchmarkSuite {
  private static final Call CALL = new Call(Optional.empty(), Duration.ofMinutes(1), false);

  public AppendSuite() {
    super("append", 55, Runs.ON_REQUEST);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    return bed.onRaftCluster(
        3,
        (lab, cluster) -> {
          lab.runOrThrow("mkdir /logs; policy /logs --versions 1000; put --text '' /logs/a");
          double few = mebibytesAfter(100, lab, cluster, bed);
          double many = mebibytesAfter(900, lab, cluster, bed);
          return List.of(
              MeasuredFigure.of("chunk files after 100 appends", "MiB", Double.NaN, few),
              MeasuredFigure.of("chunk files after 1,000 appends", "MiB", Double.NaN, many),
              MeasuredFigure.of("chunk files, 1,000 : 100 appends", "x", 15, many / few));
        });
  }

  private static double mebibytesAfter(int appends, Lab lab, Cluster cluster, TestBed bed)
      throws IOException, InterruptedException {
    bed.progress().accept("appending " + appends + " times");
    for (int i = 0; i < appends; i++) {
      cluster.client().append(new RandomBytes(1000), "/logs/a", CALL, Progress.NONE);
    }
    long bytes = 0;
    for (NodeId node : cluster.view().nodes().keySet()) {
      for (Path file : MoreFiles.listFiles(lab.home().resolve(node.name()).resolve("chunks"))) {
        bytes += Files.isRegularFile(file) ? Files.size(file) : 0;
      }
    }
    return bytes / (double) (1 << 20);
  }
}
