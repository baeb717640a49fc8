/** Adds and removes nodes, and plans the recovery from a lost majority. */
@NullMarked
package sandstore.lab.cluster.members;

import org.jspecify.annotations.NullMarked;
