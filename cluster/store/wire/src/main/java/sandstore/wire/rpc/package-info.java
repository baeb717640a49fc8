/**
 * The names of RPCs and of their fields, as users see them in events and type them in hold rules.
 */
@NullMarked
package sandstore.wire.rpc;

import org.jspecify.annotations.NullMarked;
