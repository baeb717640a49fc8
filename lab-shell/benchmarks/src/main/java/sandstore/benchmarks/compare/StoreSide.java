package sandstore.benchmarks.compare;

import java.io.IOException;
import java.util.Map;

/** One of the two running stores, with its client. */
interface StoreSide extends AutoCloseable {
  TaskRun run(ComparisonTask task) throws IOException, InterruptedException;

  /** Removes the files that a put has written. The store deletes their replicas later. */
  void removeFiles(ComparisonTask put) throws IOException, InterruptedException;

  /** Kills two nodes that store data, and that the metadata does not need. */
  void killTwoNodes() throws IOException, InterruptedException;

  /** Every process whose processor time counts, by name. */
  Map<String, Long> pids();

  @Override
  void close() throws IOException;
}
