/**
 * How the key of an object maps to the path of a file. Clients encode keys. Nodes decode them,
 * because a listing is sorted by key.
 */
@NullMarked
package sandstore.wire.object;

import org.jspecify.annotations.NullMarked;
