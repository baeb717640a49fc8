/**
 * One node of the store: a process with a folder, a journal of metadata operations, chunks, and a
 * gRPC server on loopback.
 *
 * <p>{@link sandstore.node.NodeMain} is the process. It reads the settings that the lab wrote,
 * starts a {@link sandstore.node.Node}, prints one line ({@code LISTENING port incarnation}), and
 * ends when the lab's pipe closes. {@link sandstore.node.Node} creates the parts of a node in the
 * order in which they depend on each other. Read it first to see what a node consists of.
 *
 * <p>A node whose metadata is damaged is <em>quarantined</em>: it runs, reports its state, and
 * refuses all other requests.
 */
@NullMarked
package sandstore.node;

import org.jspecify.annotations.NullMarked;
