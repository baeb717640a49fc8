/** Finds the workloads, nemeses, invariants, incidents and scenes on the class path by name. */
@NullMarked
package sandstore.lab.catalog;

import org.jspecify.annotations.NullMarked;
