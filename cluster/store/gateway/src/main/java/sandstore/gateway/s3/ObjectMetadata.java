package sandstore.gateway.s3;

import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import sandstore.gateway.http.Validators;
import sandstore.gateway.protocol.ChecksumAlgorithm;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.Attribute;
import sandstore.proto.FileInfo;

/**
 * The attributes of a file that is an object. Most have the name and the value of their header. The
 * names are part of the home's format.
 */
final class ObjectMetadata {
  static final String ETAG = "etag";
  static final String CHECKSUM_TYPE = "x-amz-checksum-type";
  static final String FULL_OBJECT = "FULL_OBJECT";
  static final String COMPOSITE = "COMPOSITE";

  /** See {@link PartSizes}. */
  static final String PARTS = "parts";

  /** Identifies the upload and the list of parts that made the object. */
  static final String COMPLETION = "completion";

  static final List<String> STANDARD =
      List.of(
          "content-type",
          "content-encoding",
          "content-language",
          "content-disposition",
          "cache-control",
          "expires");

  /** The attributes that listings show: the ETag and the checksum. */
  static final List<String> LISTED =
      Stream.concat(
              Stream.of(ETAG, CHECKSUM_TYPE),
              Stream.of(ChecksumAlgorithm.values()).map(ChecksumAlgorithm::header))
          .toList();

  private static final String USER = "x-amz-meta-";
  private static final int MAX_USER_BYTES = 2048;
  private static final int MAX_BYTES = 6 << 10;

  private ObjectMetadata() {}

  /** All attributes, in a new map. It always has an ETag. */
  static Map<String, String> of(FileInfo info) {
    Map<String, String> all = new TreeMap<>(Map.of(ETAG, etag(info)));
    info.getAttributesList().forEach(a -> all.put(a.getName(), a.getValue()));
    return all;
  }

  /** A file that the lab stored has no MD5. Clients do not take an ETag with a hyphen for one. */
  static String etag(FileInfo info) {
    for (Attribute attribute : info.getAttributesList()) {
      if (attribute.getName().equals(ETAG)) {
        return attribute.getValue();
      }
    }
    return "\"" + info.getEtag() + "-1\"";
  }

  static Validators validators(FileInfo info) {
    return new Validators(etag(info), info.getModifiedMillis());
  }

  /** Whether a client sets this header, and a read returns it. */
  static boolean isHeader(String name) {
    return name.startsWith(USER) || STANDARD.contains(name);
  }

  static boolean isChecksum(String name) {
    return name.startsWith("x-amz-checksum-");
  }

  /** The metadata that a request wants to store, in a new map. */
  static Map<String, String> requested(S3Request request) {
    Map<String, String> metadata =
        new TreeMap<>(Maps.filterKeys(request.headers, ObjectMetadata::isHeader));
    metadata.computeIfPresent(
        "content-encoding",
        (name, value) ->
            Strings.emptyToNull(value.replaceAll("^(aws-chunked,? *)+|, ?aws-chunked", "")));
    int user = 0;
    int all = 0;
    for (var entry : metadata.entrySet()) {
      int bytes = entry.getKey().length() + entry.getValue().length();
      user += entry.getKey().startsWith(USER) ? bytes - USER.length() : 0;
      all += bytes;
    }
    S3Error.METADATA_TOO_LARGE.unless(
        user <= MAX_USER_BYTES && all <= MAX_BYTES,
        "User metadata is limited to 2 KiB, and all metadata to 6 KiB.");
    return metadata;
  }

  static XmlWriter addChecksum(XmlWriter xml, Map<String, String> attributes) {
    ChecksumAlgorithm.in(attributes)
        .ifPresent(a ->
            xml.add(a.element(), attributes.get(a.header()))
                .add("ChecksumType", attributes.get(CHECKSUM_TYPE)));
    return xml;
  }
}
