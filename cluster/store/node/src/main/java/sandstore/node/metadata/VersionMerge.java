// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.proto.BucketSettings;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.ListObjectsResponse;
import sandstore.proto.ListedObject;

/**
 * Adds the older versions to a page of keys, and the keys that have only older versions.
 *
 * @param request asks for versions
 */
record VersionMerge(ListObjectsRequest request, FolderTree tree, VersionTable versions) {
  private static final int MAX_BYTES = 2 << 20;
  private static final String HIGHEST = Character.toString(Character.MAX_CODE_POINT);

  /**
   * @param current the page of the keys that exist
   */
  ListObjectsResponse into(ListObjectsResponse current, int limit) {
    NavigableMap<String, ListedObject.Builder> merged = new TreeMap<>(FolderEntries::byCodePoints);
    for (ListedObject object : current.getObjectsList()) {
      ListedObject.Builder entry = ListedObject.newBuilder().setKey(object.getKey());
      if (object.hasInfo()) {
        entry.addVersionsBuilder().setInfo(object.getInfo()).setCurrent(true);
      }
      merged.put(object.getKey(), entry);
    }
    String end = current.getMore() && !merged.isEmpty() ? merged.lastKey() : null;
    Map<String, String> paths = olderKeys(limit + 1);
    paths.keySet().forEach(key -> merged.putIfAbsent(key, ListedObject.newBuilder().setKey(key)));
    ListObjectsResponse.Builder page = ListObjectsResponse.newBuilder().setMore(current.getMore());
    long bytes = 0;
    for (ListedObject.Builder entry : (end == null ? merged : merged.headMap(end, true)).values()) {
      if (page.getObjectsCount() >= limit || bytes > MAX_BYTES) {
        return page.setMore(true).build();
      }
      for (OlderVersion older : versions.of(paths.getOrDefault(entry.getKey(), ""))) {
        entry.addVersions(older.toProto(request.getAttributesList()));
      }
      ListedObject object = entry.setNullId(nullId(entry, paths.get(entry.getKey()))).build();
      bytes += object.getSerializedSize();
      page.addObjects(object);
    }
    return page.build();
  }

  /**
   * Without a record of its bucket, a key with older versions lists only numbers.
   *
   * @param path of the key; null if it has no older versions
   */
  private long nullId(ListedObject.Builder entry, @Nullable String path) {
    if (entry.getVersionsCount() == 0) {
      return 0;
    }
    CheckedPath bucket = CheckedPath.parse(request.getBucket());
    BucketSettings settings = tree.bucket(bucket);
    boolean recorded = settings.getSwitchesCount() > 0 || settings.getSuspended();
    if (path != null) {
      return recorded ? new NullVersion(tree, versions, CheckedPath.trusted(path)).id() : 0;
    }
    long etag = entry.getVersions(0).getInfo().getEtag();
    return (recorded
            ? NullVersion.isWithoutId(settings, etag)
            : tree.policy(bucket).versions() == 0)
        ? etag
        : 0;
  }

  /** The first keys and groups that have older versions, with their paths; "" for a group. */
  private Map<String, String> olderKeys(int count) {
    String bucket = CheckedPath.parse(request.getBucket()).child("");
    String prefix = request.getPrefix();
    String delimiter = request.getDelimiter();
    NavigableMap<String, String> all = versions.pathsByKey();
    Map<String, String> found = new HashMap<>();
    var next = all.ceilingEntry(bucket + later(prefix, request.getAfter()));
    while (next != null && next.getKey().startsWith(bucket + prefix) && found.size() < count) {
      String key = next.getKey().substring(bucket.length());
      int cut = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
      String listed = cut < 0 ? key : key.substring(0, cut + delimiter.length());
      if (FolderEntries.byCodePoints(listed, request.getAfter()) > 0) {
        found.put(listed, cut < 0 ? next.getValue() : "");
      }
      next = all.higherEntry(bucket + (cut < 0 ? key : later(key, listed + HIGHEST)));
    }
    return found;
  }

  private static String later(String a, String b) {
    return FolderEntries.byCodePoints(a, b) > 0 ? a : b;
  }
}
