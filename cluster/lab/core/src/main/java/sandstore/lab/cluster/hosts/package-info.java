/** Starts, kills, stops and pauses nodes. {@code NodeHosts} hides where they run. */
@NullMarked
package sandstore.lab.cluster.hosts;

import org.jspecify.annotations.NullMarked;
