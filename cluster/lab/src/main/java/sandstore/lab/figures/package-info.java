/**
 * The lab measures itself: start time, idle memory, failover time, the delay of the view, and the
 * cost of storing a file. The command {@code figures} runs all suites on its own clusters, so each
 * figure can be reproduced.
 *
 * <p>A figure is a median with its extremes, because one run says little. Figures compare builds on
 * one machine, not different machines.
 */
@NullMarked
package sandstore.lab.figures;

import org.jspecify.annotations.NullMarked;
