/**
 * The server side of a connection.
 *
 * <p>{@code GrpcServers} builds a server. Each call passes these interceptors in order: the limit
 * on reply headers, the token check, the certificate check, the link rules and the hold rules. A
 * reply passes them in reverse order. {@code DataConnectionListener} accepts the data connections.
 */
@NullMarked
package sandstore.wire.server;

import org.jspecify.annotations.NullMarked;
