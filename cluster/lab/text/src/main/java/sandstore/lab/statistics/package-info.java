// SPDX-License-Identifier: Apache-2.0
/**
 * The statistics of experiments, {@code figures} and {@code compare}. They assume no distribution,
 * because latencies have long tails: all results come from the order of the samples. Pure.
 */
@NullMarked
package sandstore.lab.statistics;

import org.jspecify.annotations.NullMarked;
