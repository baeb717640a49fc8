/** Faults that need more than a link rule: damaged disks, held messages and forced elections. */
@NullMarked
package sandstore.lab.cluster.faults;

import org.jspecify.annotations.NullMarked;
