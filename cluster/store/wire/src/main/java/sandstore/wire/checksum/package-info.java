/**
 * CRC-32C, the checksum of chunks, logs and files. {@code CrcPolynomial} computes the checksum of
 * joined bytes from the checksums of the parts.
 */
@NullMarked
package sandstore.wire.checksum;

import org.jspecify.annotations.NullMarked;
