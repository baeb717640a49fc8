// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import sandstore.gateway.protocol.ChecksumAlgorithm;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlElement;
import sandstore.proto.FileInfo;

/** Computes the checksum of a completed upload, and compares it with what the client has sent. */
final class UploadChecksum {
  final ChecksumAlgorithm algorithm;
  private final S3Request request;
  private final String type;
  private final SortedMap<Integer, XmlElement> listed;
  private final SortedMap<Integer, FileInfo> parts;

  /**
   * @param listed the parts in the request, by number
   * @param parts the same parts in the store
   */
  UploadChecksum(
      S3Request request,
      MultipartUpload upload,
      SortedMap<Integer, XmlElement> listed,
      SortedMap<Integer, FileInfo> parts) {
    this.request = request;
    this.listed = listed;
    this.parts = parts;
    var sent = ChecksumAlgorithm.in(request.headers);
    algorithm = upload.algorithm().or(() -> sent).orElse(ChecksumAlgorithm.DEFAULT);
    type = upload.checksumType();
    S3Error.BAD_DIGEST.unless(
        sent.orElse(algorithm) == algorithm
            && List.of("", type).contains(request.header(ObjectMetadata.CHECKSUM_TYPE)),
        "The upload began with another kind of checksum.");
  }

  private boolean isComposite() {
    return type.equals(ObjectMetadata.COMPOSITE);
  }

  /** Like {@link #add}, from the checksums of the parts. Returns false if it needs their bytes. */
  boolean addFromParts(Map<String, String> attributes) {
    if (isComposite()) {
      byte[] checksums = listedChecksums();
      PartChecksums.keep(checksums, attributes);
      add(algorithm.begin().digest(checksums), attributes);
      return true;
    }
    byte[] whole = null;
    for (FileInfo part : parts.values()) {
      Map<String, String> stored = ObjectMetadata.of(part);
      String own =
          stored.getOrDefault(
              algorithm.header(),
              algorithm == ChecksumAlgorithm.DEFAULT
                  ? stored.get(MultipartUpload.DEFAULT_CHECKSUM)
                  : null);
      if (own == null || (whole != null && !algorithm.isCrc())) {
        return false;
      }
      byte[] next = Base64.getDecoder().decode(own);
      whole = whole == null ? next : algorithm.join(whole, next, part.getLength());
    }
    add(Objects.requireNonNull(whole), attributes);
    return true;
  }

  /** Compares the checksum of the object with the request, and adds it to the attributes. */
  void add(byte[] checksum, Map<String, String> attributes) {
    String bare = Base64.getEncoder().encodeToString(checksum);
    String value = isComposite() ? bare + "-" + parts.size() : bare;
    S3Error.BAD_DIGEST.unless(
        List.of("", bare, value).contains(request.header(algorithm.header())),
        "The parts do not match the checksum. No object was stored.");
    attributes.put(algorithm.header(), value);
    attributes.put(ObjectMetadata.CHECKSUM_TYPE, type);
  }

  /** The checksums of all parts, one after the other. They were compared with the store. */
  private byte[] listedChecksums() {
    S3Error.INVALID_PART_ORDER.unless(
        listed.lastKey() == listed.size(),
        "With a composite checksum, the parts must be numbered 1, 2, 3 without a gap.");
    ByteArrayOutputStream checksums = new ByteArrayOutputStream();
    listed.forEach((number, part) -> {
      String checksum = part.textOf(algorithm.element());
      S3Error.INVALID_REQUEST.unless(
          !checksum.isEmpty(),
          "The upload began with " + algorithm + ". List that checksum for part " + number + ".");
      checksums.writeBytes(Base64.getDecoder().decode(checksum));
    });
    return checksums.toByteArray();
  }
}
