/**
 * The gRPC set-up that channels and servers share: headers, call options, threads, and the
 * keepalive that detects dead connections. It knows nothing about nodes.
 */
@NullMarked
package sandstore.wire.transport;

import org.jspecify.annotations.NullMarked;
