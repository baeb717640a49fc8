package sandstore.node.metadata;

import static sandstore.node.metadata.FolderEntries.byCodePoints;

import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.Failure;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.ListObjectsResponse;
import sandstore.proto.ListedObject;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.object.ObjectKeys;

/**
 * Collects one page of keys. It does not enter folders that lie before the page, or inside a group.
 */
final class ObjectListing {
  private static final int MAX_KEYS = 1000;

  /** Half the limit of a message. */
  private static final int MAX_BYTES = 2 << 20;

  private final ListObjectsRequest request;
  private final String start;
  private final ListObjectsResponse.Builder page = ListObjectsResponse.newBuilder();
  private String last;
  private int bytes;
  private boolean finished;

  ObjectListing(ListObjectsRequest request) {
    this.request = request;
    last = request.getAfter();
    start = byCodePoints(last, request.getPrefix()) > 0 ? last : request.getPrefix();
  }

  ListObjectsResponse in(FolderTree tree, VersionTable versions) {
    walk(ObjectLocation.requireBucket(tree, CheckedPath.parse(request.getBucket())), "");
    return request.getVersions()
        ? new VersionMerge(request, tree, versions)
            .into(page.build(), Math.min(request.getLimit(), MAX_KEYS))
        : page.build();
  }

  private void walk(Folder folder, String base) {
    String from = start.startsWith(base) ? start.substring(base.length()).split("/", 2)[0] : "";
    KeyOrder entries = new KeyOrder(folder.entries(), from);
    entries.withoutKey().forEach(name -> refuseIfWanted(base, name));
    for (var entry = entries.next(); entry != null && !finished; entry = entries.next()) {
      visit(base + entry.getKey(), entry.getValue());
    }
  }

  /** A backup must not miss a file in silence. */
  private void refuseIfWanted(String base, String name) {
    if ((base + name).startsWith(request.getPrefix())) {
      throw new DefiniteFailure(
          Failure.Code.BAD_REQUEST,
          "the listing would miss %s%s, whose name is no key; rename it to %s with the lab's mv"
              .formatted(base, name, ObjectKeys.encode(name)));
    }
  }

  private void visit(String key, Inode inode) {
    String prefix = request.getPrefix();
    String delimiter = request.getDelimiter();
    boolean matches = key.startsWith(prefix);
    int cut = matches && !delimiter.isEmpty() ? key.indexOf(delimiter, prefix.length()) : -1;
    if (!matches && byCodePoints(key, prefix) > 0) {
      finished = true;
    } else if (cut >= 0) {
      add(key.substring(0, cut + delimiter.length()), null);
    } else if (inode instanceof Folder folder) {
      if (start.startsWith(key) || byCodePoints(key, start) > 0) {
        walk(folder, key);
      }
    } else if (matches) {
      add(key, inode);
    }
  }

  private void add(String key, @Nullable Inode file) {
    if (byCodePoints(key, last) <= 0) {
      return;
    }
    if (page.getObjectsCount() >= Math.min(request.getLimit(), MAX_KEYS) || bytes > MAX_BYTES) {
      page.setMore(true);
      finished = true;
      return;
    }
    ListedObject.Builder object = ListedObject.newBuilder().setKey(key);
    if (file instanceof FileVersion version) {
      object.setInfo(version.listed(request.getAttributesList()));
    }
    ListedObject listed = object.build();
    bytes += listed.getSerializedSize();
    page.addObjects(listed);
    last = key;
  }
}
