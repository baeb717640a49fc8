package sandstore.gateway.s3;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectName;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.wire.DefiniteFailure;

/** The tags of an object, as attributes named {@code tag:KEY}. */
final class ObjectTags {
  private static final String PREFIX = "tag:";

  private static final int MAX_OF_OBJECT = 10;
  private static final Pattern TEXT = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+@-]*");

  private ObjectTags() {}

  static boolean isTag(String attribute) {
    return attribute.startsWith(PREFIX);
  }

  /** The attributes for the header {@code x-amz-tagging}. */
  static Map<String, String> requested(S3Request request) {
    Map<String, String> tags = new TreeMap<>();
    try {
      UriText.query(request.header("x-amz-tagging"))
          .forEach((key, value) -> add(tags, key, value, MAX_OF_OBJECT));
    } catch (IllegalArgumentException e) {
      throw S3Error.INVALID_ARGUMENT.because(
          "x-amz-tagging must look like a=1&b=2, with each key once.");
    }
    return tags;
  }

  private static void add(Map<String, String> tags, String key, String value, int most) {
    S3Error.INVALID_TAG.unless(!key.startsWith("aws:"), "The prefix aws: is reserved.");
    S3Error.INVALID_TAG.unless(
        !key.isEmpty() && key.length() <= 128 && value.length() <= 256,
        "The key of a tag must have 1 to 128 characters, and its value at most 256.");
    S3Error.INVALID_TAG.unless(
        TEXT.matcher(key + value).matches(),
        "A tag can contain only letters, digits, spaces and + - = . _ : / @");
    S3Error.INVALID_TAG.unless(
        tags.put(PREFIX + key, value) == null && tags.size() <= most,
        "Use at most " + most + " tags, with different keys.");
  }

  /** The attributes for a document {@code Tagging}. */
  static Map<String, String> parse(XmlElement document, int most) {
    List<XmlElement> sets = document.all("TagSet");
    S3Error.MALFORMED_XML.unless(sets.size() == 1, "Tagging must have one TagSet.");
    Map<String, String> tags = new TreeMap<>();
    sets.get(0).all("Tag").forEach(tag -> add(tags, tag.textOf("Key"), tag.textOf("Value"), most));
    return tags;
  }

  /** Like {@link #parse}, with the limit of an object. */
  static Map<String, String> ofObject(XmlElement document) {
    return parse(document, MAX_OF_OBJECT);
  }

  /** The document for the tags among these attributes. */
  static XmlWriter document(Map<String, String> attributes) {
    XmlWriter xml = XmlWriter.of("Tagging").begin("TagSet");
    Maps.filterKeys(attributes, ObjectTags::isTag)
        .forEach((name, value) ->
            xml.begin("Tag").add("Key", name.substring(PREFIX.length())).add("Value", value).end());
    return xml;
  }

  static S3Response get(S3Request request) throws InterruptedException {
    FileInfo info = ObjectVersions.open(request).getInfo();
    return S3Response.of(document(ObjectMetadata.of(info)), ObjectVersions.header(info, request));
  }

  static S3Response put(S3Request request) throws IOException, InterruptedException {
    return replace(request, ofObject(request.document("Tagging")), 200);
  }

  static S3Response delete(S3Request request) throws IOException, InterruptedException {
    return replace(request, Map.of(), 204);
  }

  private static S3Response replace(S3Request request, Map<String, String> tags, int status)
      throws IOException, InterruptedException {
    ObjectName name = request.target.object();
    Manifest version = ObjectVersions.open(request);
    WriteConditions.require(request, version.getInfo());
    Map<String, String> attributes = ObjectMetadata.of(version.getInfo());
    attributes.keySet().removeIf(ObjectTags::isTag);
    attributes.putAll(tags);
    S3Response response = S3Response.of(status, ObjectVersions.header(version.getInfo(), request));
    try {
      return request.commit(ObjectChange.setAttributes(name, version, attributes, false), response);
    } catch (DefiniteFailure e) {
      if (e.code() == Failure.Code.ETAG_MISMATCH
          && !request.target.parameter("versionId").isEmpty()) {
        throw MissingFeatures.missing("new tags for an older version");
      }
      S3Error.OPERATION_ABORTED.unless(
          e.code() != Failure.Code.ETAG_MISMATCH,
          "The object changed meanwhile. The tags were not stored.");
      throw e;
    }
  }
}
