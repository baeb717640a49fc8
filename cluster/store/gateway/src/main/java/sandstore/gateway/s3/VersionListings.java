// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.ListObjectsResponse;
import sandstore.proto.ListedObject;
import sandstore.proto.ListedVersion;

/** Lists versions and delete markers. A page of S3 can end between two versions of a key. */
final class VersionListings {
  private final S3Request request;

  private final List<Entry> entries = new ArrayList<>();

  /**
   * A version, a delete marker, or a group of keys.
   *
   * @param number the etag, or the index of the removal
   * @param version null for a group
   */
  private record Entry(
      String key,
      String id,
      long number,
      boolean latest,
      boolean marker,
      @Nullable ListedVersion version) {}

  private VersionListings(S3Request request) {
    this.request = request;
  }

  static S3Response list(S3Request request) throws InterruptedException {
    return new VersionListings(request).list();
  }

  private S3Response list() throws InterruptedException {
    S3Target target = request.target;
    String key = target.parameter("key-marker");
    String id = target.parameter("version-id-marker");
    S3Error.INVALID_ARGUMENT.unless(
        id.isEmpty() || !key.isEmpty(), "version-id-marker needs a key-marker.");
    int limit = target.limit("max-keys");
    var query =
        ListObjectsRequest.newBuilder()
            .setBucket(target.folder())
            .setVersions(true)
            .addAllAttributes(ObjectMetadata.LISTED);
    if (!id.isEmpty() && key.startsWith(target.parameter("prefix"))) {
      request.objects.list(query.setPrefix(key).setLimit(1).build()).getObjectsList().stream()
          .filter(o -> o.getKey().equals(key))
          .forEach(this::add);
      skipThrough(id);
    }
    query
        .setPrefix(target.parameter("prefix"))
        .setDelimiter(target.parameter("delimiter"))
        .setAfter(key);
    ListObjectsResponse page = request.objects.list(query.setLimit(limit).build());
    page.getObjectsList().forEach(this::add);
    List<Entry> shown = entries.subList(0, Math.min(limit, entries.size()));
    boolean truncated = !shown.isEmpty() && (page.getMore() || entries.size() > limit);
    XmlWriter xml =
        XmlWriter.of("ListVersionsResult")
            .add("KeyMarker", target.listed(key))
            .add("VersionIdMarker", id);
    KeyListings.echo(target, xml.add("Name", target.bucket()))
        .add("MaxKeys", limit)
        .add("IsTruncated", truncated);
    if (truncated) {
      Entry last = shown.get(shown.size() - 1);
      xml.add("NextKeyMarker", target.listed(last.key()))
          .add("NextVersionIdMarker", Strings.emptyToNull(last.id()));
    }
    shown.stream()
        .sorted(Comparator.comparing(entry -> entry.version() == null))
        .forEach(entry -> write(entry, xml));
    return S3Response.of(xml);
  }

  /**
   * A client may have deleted the version that it names. Ids grow, so the older ones follow. The
   * place of a deleted version {@code null} is unknown, so all others of its key follow.
   */
  private void skipThrough(String id) {
    boolean isNull = id.equals(ObjectVersions.NULL);
    long number = isNull ? Long.MAX_VALUE : ObjectVersions.parse(id);
    int at = Iterables.indexOf(entries, entry -> entry.id().equals(id) || entry.number() == number);
    entries.subList(0, at + 1).clear();
    entries.removeIf(entry -> at < 0 && entry.number() > number);
  }

  private void add(ListedObject object) {
    if (object.getVersionsCount() == 0) {
      entries.add(new Entry(object.getKey(), "", 0, false, false, null));
    }
    int first = entries.size();
    for (ListedVersion version : object.getVersionsList()) {
      if (version.getRemovedIndex() != 0) {
        entries.add(
            entry(object, version.getRemovedIndex(), entries.size() == first, true, version));
      }
      if (version.hasInfo()) {
        entries.add(
            entry(object, version.getInfo().getEtag(), version.getCurrent(), false, version));
      }
    }
  }

  private static Entry entry(
      ListedObject object, long number, boolean latest, boolean marker, ListedVersion version) {
    String id = ObjectVersions.id(number, number == object.getNullId());
    return new Entry(object.getKey(), id, number, latest, marker, version);
  }

  private void write(Entry entry, XmlWriter xml) {
    String key = request.target.listed(entry.key());
    ListedVersion version = entry.version();
    if (version == null) {
      xml.begin("CommonPrefixes").add("Prefix", key).end();
      return;
    }
    xml.begin(entry.marker() ? "DeleteMarker" : "Version")
        .add("Key", key)
        .add("VersionId", entry.id())
        .add("IsLatest", entry.latest());
    if (entry.marker()) {
      xml.addTime("LastModified", version.getRemovedMillis());
    } else {
      KeyListings.describe(xml, version.getInfo());
    }
    xml.addAccount("Owner").end();
  }
}
