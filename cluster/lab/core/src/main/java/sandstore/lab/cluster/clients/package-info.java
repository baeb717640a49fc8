/** The store clients that the lab opens for commands, workloads and the S3 server. */
@NullMarked
package sandstore.lab.cluster.clients;

import org.jspecify.annotations.NullMarked;
