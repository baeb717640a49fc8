/**
 * Soak testing: many trials, one for each seed, and their report.
 *
 * <p>A {@code SoakTrial} starts a cluster, runs all workloads under a schedule of faults, and
 * checks every invariant. It fails if one is broken. It does not pass either if it is vacuous, that
 * is, could not have found a bug: clients wrote too little before the first fault, or nothing
 * during faults, or a fault had no observed effect.
 *
 * <p>{@code Soak} stores each result in a file, so an interrupted soak continues where it stopped.
 * The report needs only these results. If none of N trials fails, it says that the failure rate is
 * below 3/N, with 95 % confidence.
 */
@NullMarked
package sandstore.lab.chaos.soak;

import org.jspecify.annotations.NullMarked;
