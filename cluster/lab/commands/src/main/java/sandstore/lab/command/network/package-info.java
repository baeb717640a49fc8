/**
 * Commands that cut, slow and hold messages. They are the group <i>Network</i> of {@code help}.
 *
 * <p>Each command changes the fault configuration. Every process of the cluster applies it to the
 * messages that it sends. {@code Links} reads links such as {@code node1 -> node2}, {@code
 * HoldParser} reads which messages to hold.
 */
@NullMarked
package sandstore.lab.command.network;

import org.jspecify.annotations.NullMarked;
