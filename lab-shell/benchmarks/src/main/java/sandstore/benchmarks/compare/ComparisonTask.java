package sandstore.benchmarks.compare;

import sandstore.lab.bench.OperationKind;

/**
 * A task for both sides.
 *
 * @param clients the number of concurrent clients
 * @param amount for put and get, the bytes of each client's file; for create and stat, the duration
 *     in milliseconds
 * @param wanted the goal for the rate of Sandstore divided by the rate of HDFS
 */
record ComparisonTask(String name, OperationKind kind, int clients, long amount, double wanted) {
  boolean movesBytes() {
    return kind.movesBytes();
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
