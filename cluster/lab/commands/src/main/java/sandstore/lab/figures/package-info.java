/**
 * The lab measures itself: start time, idle memory, failover time, the delay of the view, and the
 * cost of storing a file. The command {@code figures} runs all suites on its own clusters, so each
 * figure can be reproduced.
 *
 * <p>A figure is a median with its extremes, because one run says little. Figures compare builds on
 * one machine, not different machines.
 *
 * <p>The suites are in the module {@code lab-shell/benchmarks}. This module has only what other
 * commands need too: the meter of processes, and sample data.
 */
@NullMarked
package sandstore.lab.figures;

import org.jspecify.annotations.NullMarked;
