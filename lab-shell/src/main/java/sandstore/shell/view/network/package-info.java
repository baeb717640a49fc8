/**
 * The views of nodes and of the messages between them.
 *
 * <p>{@code Overview} shows one moment: the nodes on a ring ({@code NetworkDiagram}), a table
 * ({@code NodeTable}), and the votes of the latest election ({@code VoteTally}). It draws {@code
 * RpcCall}s, which join the events of the caller and of the callee.
 *
 * <p>Nothing is simulated. A finished call is visible for 300 ms. A delayed message moves as its
 * delay passes. A held message is named where it waits.
 */
@NullMarked
package sandstore.shell.view.network;

import org.jspecify.annotations.NullMarked;
