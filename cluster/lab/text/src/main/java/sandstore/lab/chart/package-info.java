// SPDX-License-Identifier: Apache-2.0
/**
 * Charts as values: a {@code TimeSeries}, and a {@code Distribution} with p50 and p99.
 *
 * <p>Each {@code ChartAxis} chooses its range, its scale and its ticks here, and turns a value into
 * a position from 0 to 1. A terminal or a page only multiplies that by its size, so all of them
 * show the same chart. The package is pure, and knows no events and no views.
 */
@NullMarked
package sandstore.lab.chart;

import org.jspecify.annotations.NullMarked;
