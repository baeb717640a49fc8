/**
 * The lab measures itself. The command {@code figures} runs each {@code BenchmarkSuite} on clusters
 * of its own. A figure is a median with its extremes; it compares builds on one machine.
 */
@NullMarked
package sandstore.benchmarks.figures;

import org.jspecify.annotations.NullMarked;
