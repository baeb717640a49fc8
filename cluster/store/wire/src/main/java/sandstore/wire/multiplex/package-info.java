/**
 * Sends the small calls of one process to one peer on one stream.
 *
 * <p><b>Why.</b> A gRPC call is an HTTP/2 stream. Both ends encode and decode headers, register the
 * stream, and track its window. For a Raft message, that is nearly all the work, and one empty file
 * needs four such messages. While one client creates files, this work takes nine tenths of the time
 * of a follower's network threads. A multiplexed stream ({@code TrunkService} in the protocol)
 * stays open. Each message on it is a request or a reply: a number, a method and the bytes.
 * Concurrent calls share a message ({@link MessageBatcher}).
 *
 * <p><b>On loopback, the messages move to a data connection</b> after a few calls ({@link
 * MessageSocket}). That saves HTTP/2 for each message, and the caller can write to the socket
 * itself. The gRPC stream stays open: it has checked the token, and both end together. Under TLS,
 * or without a data connection, the messages stay on the stream.
 *
 * <p><b>What stays the same.</b> {@link MultiplexedChannel} is a gRPC channel. {@link
 * MultiplexService} calls the same handlers through the same interceptors as the server. So link
 * rules, deadlines, cancellation, failures and taps work alike on both paths.
 *
 * <p><b>Calls that use their own stream.</b>
 *
 * <ul>
 *   <li>Streaming calls, unless the caller sends all requests at once ({@link
 *       MultiplexedChannel#AT_ONCE}).
 *   <li>Large requests ({@link MultiplexedChannel#MAX_BYTES}), because they would block the calls
 *       behind them.
 *   <li>Calls that the lab may hold.
 *   <li>Calls that find the stream full. Requests to a paused peer would pile up there, whereas
 *       gRPC discards a cancelled call.
 *   <li>All calls while no stream is open. So gRPC itself reports an unreachable peer or a wrong
 *       token.
 * </ul>
 *
 * <p>The first call that finds the connection ready opens the stream. Calls use it when the peer
 * has sent its headers. The channel does not try again if the peer lacks the service.
 *
 * <p><b>Failure.</b> When the stream breaks, its calls fail with {@code UNAVAILABLE} like ordinary
 * calls. They may have happened.
 */
@NullMarked
package sandstore.wire.multiplex;

import org.jspecify.annotations.NullMarked;
