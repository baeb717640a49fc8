/**
 * The formats of S3: error codes, XML and checksums. The source is the Amazon S3 API Reference.
 * Nothing here knows the store's state.
 */
@NullMarked
package sandstore.gateway.protocol;

import org.jspecify.annotations.NullMarked;
