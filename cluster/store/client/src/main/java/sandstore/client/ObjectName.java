package sandstore.client;

import com.google.common.base.CharMatcher;
import sandstore.wire.object.ObjectKeys;

/**
 * Names an object. No key leads out of its bucket.
 *
 * @param bucket the path of a folder other than the root, such as {@code /photos}
 * @param key any text; see {@link ObjectKeys}
 */
public record ObjectName(String bucket, String key) {
  /** The path in the store. */
  public String path() {
    StringBuilder path = new StringBuilder(bucket);
    for (String part : key.split("/", -1)) {
      path.append('/').append(ObjectKeys.encode(part));
    }
    return path.toString();
  }

  int bucketDepth() {
    return CharMatcher.is('/').countIn(bucket);
  }
}
