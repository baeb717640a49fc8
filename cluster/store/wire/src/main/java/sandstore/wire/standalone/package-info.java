/**
 * What all users of a cluster without a lab share: its {@link
 * sandstore.wire.standalone.ClusterFile}, and connections that follow host names and members.
 */
@NullMarked
package sandstore.wire.standalone;

import org.jspecify.annotations.NullMarked;
