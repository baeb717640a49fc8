// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.BucketSettings;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;

/**
 * Finds what S3 calls the version {@code null} of a key: the newest version or delete marker that
 * was written while the bucket gave no version ids. It also answers to its number.
 *
 * <p>The bucket records the entries that switched its ids on and off, so no version needs a flag.
 * If ids were on before format 6, or by the policy of the root, the store does not know since when.
 */
record NullVersion(FolderTree tree, VersionTable versions, CheckedPath path) {
  /** Beyond this, the oldest pause is forgotten. Its versions then have only their numbers. */
  private static final int MAX_SWITCHES = 1000;

  /** Whether the bucket's record shows that this entry got no version id. */
  static boolean isWithoutId(BucketSettings bucket, long index) {
    return (bucket.getSwitchesCount() > 0 || bucket.getSuspended())
        && bucket.getSwitchesList().stream().filter(at -> at < index).count() % 2 == 0;
  }

  /** Records that this entry switches ids on or off. */
  static BucketSettings switched(BucketSettings bucket, boolean hadIds, long index) {
    List<Long> switches = new ArrayList<>(bucket.getSwitchesList());
    if (hadIds != (switches.size() % 2 == 1)) { // the policy of the root has switched them
      switches.add(switches.isEmpty() ? 0 : index);
    }
    switches.add(index);
    if (switches.size() > MAX_SWITCHES) {
      switches.subList(1, 3).clear();
    }
    return bucket.toBuilder().clearSwitches().addAllSwitches(switches).build();
  }

  /** Before a write or a removal of an object: a suspended bucket drops its version null. */
  static void replaceIfSuspended(NamespaceDraft draft, CheckedPath path) {
    long id =
        draft.tree.bucket(path).getSuspended()
            ? new NullVersion(draft.tree, draft.versions, path).id()
            : 0;
    if (id == 0) {
      return;
    }
    String key = VersionTable.key(path);
    FileVersion current = VersionTable.current(draft.tree, key);
    if (current != null && current.etag() == id) {
      draft.replacedEtag = id;
      return;
    }
    List<OlderVersion> older = new ArrayList<>(draft.versions.of(key));
    ApplyRemoveVersions.removeOlder(draft, older, id, path);
    draft.versions = draft.versions.with(key, older, draft.tree);
  }

  /** The etag of the version, or the index of the removal; 0 if the key has neither. */
  long id() {
    BucketSettings bucket = tree.bucket(path);
    String key = VersionTable.key(path);
    FileVersion current = VersionTable.current(tree, key);
    if (current != null && (isWithoutId(bucket, current.etag()) || neverHadIds())) {
      return current.etag();
    }
    for (OlderVersion older : versions.of(key)) {
      if (older.removedIndex() != 0 && isWithoutId(bucket, older.removedIndex())) {
        return older.removedIndex();
      }
      if (older.hasContent() && isWithoutId(bucket, older.file().etag())) {
        return older.file().etag();
      }
    }
    return 0;
  }

  /** Like {@link #id}. If the start of the ids is unknown, the first version of the key answers. */
  long forReading() {
    long id = id();
    return id != 0 || !hasUnknownStart()
        ? id
        : kept()
            .filter(file -> file.version() == 1)
            .mapToLong(FileVersion::etag)
            .findAny()
            .orElse(0);
  }

  /**
   * Like {@link #id}, but it never returns 0.
   *
   * @throws DefiniteFailure NOT_FOUND; BAD_REQUEST if the store would have to guess
   */
  long forDeletion() {
    long id = id();
    if (id != 0) {
      return id;
    }
    if (hasUnknownStart() && kept().findAny().isPresent()) {
      throw Results.badRequest("the store does not know which version of " + path + " is null");
    }
    throw new DefiniteFailure(Failure.Code.NOT_FOUND, path + " has no such version");
  }

  private Stream<FileVersion> kept() {
    String key = VersionTable.key(path);
    return Stream.concat(
        Stream.ofNullable(VersionTable.current(tree, key)),
        versions.readable(key).stream().map(OlderVersion::file));
  }

  private boolean keepsVersions() {
    return !path.isRoot() && tree.policy(path.prefix(1)).versions() > 0;
  }

  private boolean neverHadIds() {
    return tree.bucket(path).getSwitchesCount() == 0 && !keepsVersions();
  }

  private boolean hasUnknownStart() {
    BucketSettings bucket = tree.bucket(path);
    return bucket.getSwitchesCount() == 0
        ? keepsVersions() && !bucket.getSuspended()
        : bucket.getSwitches(0) == 0;
  }
}
