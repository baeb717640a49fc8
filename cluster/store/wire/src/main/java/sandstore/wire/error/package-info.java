/**
 * Converts exceptions. {@code Failures} converts them to and from a gRPC status, and decides
 * whether a failed call did not happen or may have happened. {@code ErrorText} and {@code
 * FileErrors} describe them in one line for the user.
 */
@NullMarked
package sandstore.wire.error;

import org.jspecify.annotations.NullMarked;
