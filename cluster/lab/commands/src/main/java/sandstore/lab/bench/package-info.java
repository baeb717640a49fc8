/**
 * Benchmarks: throughput, latency and cost of a load on a cluster.
 *
 * <p>A {@link sandstore.lab.bench.BenchmarkResult} carries its conditions: the guarantee of an
 * answer (replicas, fsync), the number of clients, and the warm-up time.
 *
 * <p>The load is a closed loop: a thread starts its next operation when it has the last answer. So
 * a slow answer lowers the rate, and no queue grows. The latencies are not those of a fixed arrival
 * rate. Tene calls the difference coordinated omission ("How NOT to measure latency").
 *
 * <p>Warm-up and measurement are two rounds. All threads finish the first before any starts the
 * second. So the result counts whole operations, from the start of the first to the end of the
 * last.
 *
 * <p>The operating system reports the processor time of each node and of this process. On a busy
 * machine, it varies less than the rate.
 */
@NullMarked
package sandstore.lab.bench;

import org.jspecify.annotations.NullMarked;
