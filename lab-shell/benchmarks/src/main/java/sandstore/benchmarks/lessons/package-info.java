/** Measures how long the lessons take to start. */
@NullMarked
package sandstore.benchmarks.lessons;

import org.jspecify.annotations.NullMarked;
