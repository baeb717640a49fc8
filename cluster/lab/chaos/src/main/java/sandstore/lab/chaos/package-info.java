/**
 * Chaos testing: clients work, the lab injects faults, and a monitor checks the invariants.
 *
 * <p>Each part has a package: {@code workload} (what clients do), {@code nemesis} (the faults) and
 * {@code invariant} (what must hold). A user combines them by hand:
 *
 * <pre>
 * workload start registers
 * nemesis start partitions
 * check
 * </pre>
 *
 * <p>{@code soak} does the same many times, with one seed for each trial. A {@link
 * sandstore.lab.chaos.ChaosSession} holds the parts for one cluster, and closes with it.
 *
 * <p>A run shows only that these faults, in this interleaving of threads, broke nothing. So a run
 * must also show that it could have found a bug: clients wrote before the first fault, every fault
 * had an observed effect, and the store acknowledged writes during faults. The result of N runs
 * without a failure is a bound: with 95 % confidence, fewer than 3 in N runs fail (the rule of
 * three; Hanley and Lippman-Hand 1983).
 *
 * <p>The design follows Jepsen (workloads, nemeses, histories) and TigerBeetle's VOPR (seeds). Left
 * out: a simulated clock. The processes are real, so a seed reproduces the schedule of faults and
 * the clients' requests, but not the interleaving.
 */
@NullMarked
package sandstore.lab.chaos;

import org.jspecify.annotations.NullMarked;
