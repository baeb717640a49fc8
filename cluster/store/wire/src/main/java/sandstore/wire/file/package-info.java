/** Local files of the lab and of clients: durable renames, and the identity of a home. */
@NullMarked
package sandstore.wire.file;

import org.jspecify.annotations.NullMarked;
