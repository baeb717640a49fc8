/**
 * Measures what a live view costs: processor time, the delay of keys and events, and the throughput
 * that a load loses.
 *
 * <p>{@code FrameTimer} runs the real loop of {@code watch} on a terminal in memory, and {@code
 * WatchSuite} drives a real cluster. The time that a terminal program needs to draw is not
 * measured.
 */
@NullMarked
package sandstore.benchmarks.views;

import org.jspecify.annotations.NullMarked;
