/**
 * What all HTTP interfaces of the lab share: the server, limits on silent peers, ranges and
 * conditions.
 *
 * <p>The server is the JDK's, because it starts in 50 ms and needs no library. Each request has a
 * thread.
 */
@NullMarked
package sandstore.gateway.http;

import org.jspecify.annotations.NullMarked;
