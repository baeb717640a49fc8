/** How chunks are named, listed and sent. Clients and nodes share it. */
@NullMarked
package sandstore.wire.chunk;

import org.jspecify.annotations.NullMarked;
