/** What commands share with the benchmarks: the meter of processes, and sample data. */
@NullMarked
package sandstore.lab.figures;

import org.jspecify.annotations.NullMarked;
