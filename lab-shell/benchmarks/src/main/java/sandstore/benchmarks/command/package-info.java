/** The commands {@code figures} and {@code compare}. */
@NullMarked
package sandstore.benchmarks.command;

import org.jspecify.annotations.NullMarked;
