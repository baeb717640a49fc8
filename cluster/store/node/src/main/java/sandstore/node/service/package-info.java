/**
 * The gRPC services of a node, one class each. They check requests, call the part of the node that
 * does the work, and answer. They keep no state, so a change of the leader during an upload loses
 * nothing.
 */
@NullMarked
package sandstore.node.service;

import org.jspecify.annotations.NullMarked;
