package sandstore.gateway.s3;

import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import sandstore.gateway.protocol.ChecksumAlgorithm;

/**
 * The checksums of the parts of an object with a composite checksum. One attribute has their bytes,
 * one after the other, in Base64. Nodes hold attributes in memory, so a long list is not kept.
 */
final class PartChecksums {
  private static final String ATTRIBUTE = "part-checksums";
  private static final int MAX_BYTES = 6 << 10;

  final ChecksumAlgorithm algorithm;
  private final byte[] all;

  private PartChecksums(ChecksumAlgorithm algorithm, byte[] all) {
    this.algorithm = algorithm;
    this.all = all;
  }

  static void keep(byte[] all, Map<String, String> attributes) {
    if (all.length <= MAX_BYTES) {
      attributes.put(ATTRIBUTE, Base64.getEncoder().encodeToString(all));
    }
  }

  /** Empty if the object has kept none. */
  static Optional<PartChecksums> of(Map<String, String> attributes) {
    String all = attributes.get(ATTRIBUTE);
    return all == null
        ? Optional.empty()
        : ChecksumAlgorithm.in(attributes)
            .map(algorithm -> new PartChecksums(algorithm, Base64.getDecoder().decode(all)));
  }

  /** In Base64. The first part has the number 1. */
  String ofPart(int number) {
    int size = algorithm.begin().digest().length;
    return Base64.getEncoder()
        .encodeToString(Arrays.copyOfRange(all, (number - 1) * size, number * size));
  }
}
