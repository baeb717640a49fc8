/**
 * The lab's calls to the nodes, and what it publishes to them: addresses, faults and the format.
 */
@NullMarked
package sandstore.lab.cluster.control;

import org.jspecify.annotations.NullMarked;
