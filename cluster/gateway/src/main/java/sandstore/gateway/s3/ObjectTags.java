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
import sandstore.proto.Manifest;
import sandstore.wire.DefiniteFailure;

/** The tags of an object, as attributes named {@code tag:KEY}. */
final class ObjectTags {
  private static final String PREFIX = "tag:";

  private static final Pattern TEXT = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+@-]*");

  private ObjectTags() {}

  static boolean isTag(String attribute) {
    return attribute.startsWith(PREFIX);
  }

  /** The attributes for the header {@code x-amz-tagging}. */
  static Map<String, String> requested(S3Request request) {
    Map<String, String> tags = new TreeMap<>();
    try {
      UriText.query(request.header("x-amz-tagging")).forEach((key, value) -> add(tags, key, value));
    } catch (IllegalArgumentException e) {
      throw S3Error.INVALID_ARGUMENT.because(
          "x-amz-tagging must look like a=1&b=2, with each key once.");
    }
    return tags;
  }

  private static void add(Map<String, String> tags, String key, String value) {
    S3Error.INVALID_TAG.unless(!key.startsWith("aws:"), "The prefix aws: is reserved.");
    S3Error.INVALID_TAG.unless(
        !key.isEmpty() && key.length() <= 128 && value.length() <= 256,
        "The key of a tag has 1 to 128 characters, and its value at most 256.");
    S3Error.INVALID_TAG.unless(
        TEXT.matcher(key + value).matches(),
        "A tag has only letters, digits, spaces and + - = . _ : / @");
    S3Error.INVALID_TAG.unless(
        tags.put(PREFIX + key, value) == null && tags.size() <= 10,
        "An object has at most 10 tags, with different keys.");
  }

  static S3Response get(S3Request request) throws InterruptedException {
    XmlWriter xml = XmlWriter.of("Tagging").begin("TagSet");
    Maps.filterKeys(ObjectMetadata.of(ObjectVersions.open(request).getInfo()), ObjectTags::isTag)
        .forEach(
            (name, value) ->
                xml.begin("Tag")
                    .add("Key", name.substring(PREFIX.length()))
                    .add("Value", value)
                    .end());
    return S3Response.of(xml);
  }

  static S3Response put(S3Request request) throws IOException, InterruptedException {
    List<XmlElement> sets = request.document("Tagging").all("TagSet");
    S3Error.MALFORMED_XML.unless(sets.size() == 1, "Tagging must have one TagSet.");
    Map<String, String> tags = new TreeMap<>();
    sets.get(0).all("Tag").forEach(tag -> add(tags, tag.textOf("Key"), tag.textOf("Value")));
    return replace(request, tags, S3Response.OK);
  }

  static S3Response delete(S3Request request) throws IOException, InterruptedException {
    return replace(request, Map.of(), S3Response.NO_CONTENT);
  }

  private static S3Response replace(
      S3Request request, Map<String, String> tags, S3Response response)
      throws IOException, InterruptedException {
    ObjectName name = request.target.object();
    Manifest version = ObjectVersions.open(request);
    WriteConditions.require(request, version.getInfo());
    Map<String, String> attributes = ObjectMetadata.of(version.getInfo());
    attributes.keySet().removeIf(ObjectTags::isTag);
    attributes.putAll(tags);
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
