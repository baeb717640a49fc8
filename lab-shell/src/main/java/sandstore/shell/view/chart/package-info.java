// SPDX-License-Identifier: Apache-2.0
/**
 * Makes the charts of {@code sandstore.lab.chart} from events, and draws them.
 *
 * <p>{@code ChartMarks} collects the faults and the new leaders. {@code LoadCharts} makes the
 * charts of {@code users} and {@code bench}. The two painters draw a chart on a canvas, and {@code
 * PageCharts} writes it for {@code charts.js}.
 */
@NullMarked
package sandstore.shell.view.chart;

import org.jspecify.annotations.NullMarked;
