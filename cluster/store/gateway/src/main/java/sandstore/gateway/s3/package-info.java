/**
 * The operations of S3, on the public client library. Start at {@link
 * sandstore.gateway.s3.S3Handler}; {@link sandstore.gateway.s3.S3Routes} lists the operations.
 *
 * <p>All state is in the store, except the answers that are kept for retries. A write uploads its
 * chunks, verifies the body, and then commits one log entry. A feature that the store lacks is
 * refused, never ignored.
 */
@NullMarked
package sandstore.gateway.s3;

import org.jspecify.annotations.NullMarked;
