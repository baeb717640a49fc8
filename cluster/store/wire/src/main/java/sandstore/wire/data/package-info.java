/**
 * Carries chunk bytes on plain TCP connections, because gRPC copies each byte several times.
 *
 * <p>A caller borrows a {@code DataConnection} from the {@code DataConnectionPool} for one gRPC
 * call. The frames of that call announce the bytes, so link and hold rules apply to them too. A
 * connection starts with a handshake that contains the token. {@code DataConnectionListener} in
 * {@link sandstore.wire.server} accepts it.
 *
 * <p>A stream of {@link sandstore.wire.multiplex} takes one connection for its whole life, and uses
 * it for small calls.
 *
 * <p><b>Left out.</b> Data connections stay on loopback, and have no TLS and no keepalive. Under
 * TLS, or when no connection is available, the gRPC frames carry the data.
 */
@NullMarked
package sandstore.wire.data;

import org.jspecify.annotations.NullMarked;
