package sandstore.gateway.s3;

import com.google.common.base.Utf8;
import com.google.common.primitives.Ints;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.client.ObjectName;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.S3Error;
import sandstore.wire.object.ObjectKeys;

/** What a request is about. Bucket and key are empty where it names none. */
record S3Target(String bucket, String key, Map<String, String> query) {
  private static final int MAX_KEY_BYTES = 1024;

  /**
   * @param subdomain the bucket in the host name; empty for path style
   */
  static S3Target parse(String subdomain, String rawPath, String rawQuery) {
    try {
      String path = UriText.decode(rawPath.startsWith("/") ? rawPath.substring(1) : rawPath);
      String[] parts = subdomain.isEmpty() ? path.split("/", 2) : new String[] {subdomain, path};
      S3Target target =
          new S3Target(parts[0], parts.length > 1 ? parts[1] : "", UriText.query(rawQuery));
      S3Error.INVALID_BUCKET_NAME.unless(
          isBucket(parts[0]) || (path.isEmpty() && subdomain.isEmpty()),
          "The bucket name is invalid.");
      return target;
    } catch (IllegalArgumentException e) {
      throw S3Error.INVALID_URI.because(
          "The URL must be percent-encoded UTF-8, with each parameter once.");
    }
  }

  /** Whether a top-level folder of this name is a bucket. */
  static boolean isBucket(String name) {
    return Utf8.encodedLength(name) <= 255
        && !name.contains("/")
        && ObjectKeys.encode(name).equals(name);
  }

  /** The bucket, and the key if there is one. */
  String name() {
    return key.isEmpty() ? bucket : bucket + "/" + key;
  }

  String folder() {
    return "/" + bucket;
  }

  ObjectName object() {
    return object(key);
  }

  ObjectName object(String other) {
    S3Error.KEY_TOO_LONG_ERROR.unless(
        Utf8.encodedLength(other) <= MAX_KEY_BYTES, "A key can have at most 1024 bytes.");
    return new ObjectName(folder(), other);
  }

  /** A parameter of the query; empty if it is missing. */
  String parameter(String name) {
    return query.getOrDefault(name, "");
  }

  /** A parameter that is a number from 0 on. */
  int number(String name, int otherwise) {
    return number(name, parameter(name), otherwise);
  }

  static int number(String name, String text, int otherwise) {
    Integer value = text.isEmpty() ? Integer.valueOf(otherwise) : Ints.tryParse(text);
    if (value == null || value < 0) {
      throw S3Error.INVALID_ARGUMENT.because(
          name + " must be a whole number from 0 to 2147483647.");
    }
    return value;
  }

  /** The size of a page: 1,000 or less. */
  int limit(String name) {
    return Math.min(1000, number(name, 1000));
  }

  /** A key or prefix as a listing must show it. */
  @Nullable String listed(@Nullable String text) {
    String type = parameter("encoding-type");
    S3Error.INVALID_ARGUMENT.unless(
        type.isEmpty() || type.equals("url"), "encoding-type must be url.");
    return type.isEmpty() || text == null ? text : UriText.encodePath(text);
  }
}
