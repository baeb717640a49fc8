/**
 * A cluster whose nodes run without the lab, often on other hosts, and which the lab has joined.
 */
@NullMarked
package sandstore.lab.cluster.joined;

import org.jspecify.annotations.NullMarked;
