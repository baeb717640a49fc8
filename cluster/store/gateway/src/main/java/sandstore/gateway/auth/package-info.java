/**
 * Checks who sent a request, and that its body is the one that was sent: AWS Signature Version 4,
 * in headers and in presigned addresses, with signed, unsigned and chunked payloads.
 */
@NullMarked
package sandstore.gateway.auth;

import org.jspecify.annotations.NullMarked;
