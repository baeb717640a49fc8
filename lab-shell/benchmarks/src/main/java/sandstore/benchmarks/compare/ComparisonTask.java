package sandstore.benchmarks.compare;

import sandstore.lab.bench.OperationKind;

/**
 * A task for both sides.
 *
 * @param clients the number of concurrent clients
 * @param amount for put and get, the bytes of each client's file; for create and stat, the duration
 *     in milliseconds
 * @param wanted the goal for the rate of Sandstore divided by the rate of HDFS
 * @param folder whether each store's own command copies a folder of {@code amount} small files. The
 *     command of HDFS gets {@code clients} threads
 */
record ComparisonTask(
    String name, OperationKind kind, int clients, long amount, double wanted, boolean folder) {
  ComparisonTask(String name, OperationKind kind, int clients, long amount, double wanted) {
    this(name, kind, clients, amount, wanted, false);
  }

  /** Whether each pass replaces large files, which the stores must then delete. */
  boolean overwrites() {
    return kind == OperationKind.PUT && !folder;
  }

  boolean movesBytes() {
    return kind.movesBytes() && !folder;
  }

  /** Bytes moved, or operations done, by a pass. */
  double work(TaskRun run) {
    return movesBytes() ? (double) amount * run.operations() : run.operations();
  }

  /** The amount of work that processor time is reported for: 1 GB, or 1000 operations. */
  double unit() {
    return movesBytes() ? 1e9 : 1e3;
  }
}
