// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import com.google.protobuf.ByteString;
import java.util.List;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.ListedVersion;
import sandstore.wire.chunk.StoragePolicy;

/**
 * A version that is no longer current. It still owns its chunks.
 *
 * <p>A removal is S3's delete marker, and lies above the version that it removed. If that version
 * is deleted, the marker stays alone: its file then has only a version number.
 *
 * @param fileHash {@link StateHash#file}, which takes long for a large file
 * @param removedIndex the entry that removed the file; 0 if another version replaced it
 */
record OlderVersion(FileVersion file, long fileHash, long removedIndex, long removedMillis) {
  static OlderVersion of(FileVersion file) {
    return new OlderVersion(FileVersion.unpacked(file.packed()), StateHash.file(file), 0, 0);
  }

  OlderVersion removed(long index, long millis) {
    return new OlderVersion(file, fileHash, index, millis);
  }

  /** A delete marker whose version, of this number, is not kept. */
  static OlderVersion marker(long version, long index, long millis) {
    var none =
        new FileVersion(
            0, version, 0, 0, 0, 0, ByteString.EMPTY, List.of(), List.of(), StoragePolicy.DEFAULT);
    return of(none).removed(index, millis);
  }

  /**
   * Whether this marker deleted a key that was deleted already. It has the number of the record
   * below.
   */
  boolean isStackedOn(OlderVersion below) {
    return !hasContent() && file.version() == below.file.version();
  }

  /** Gives a version without a marker the one that is stacked on it. Changes the list. */
  static void mergeMarkers(List<OlderVersion> older) {
    for (int i = older.size() - 1; i > 0; i--) {
      OlderVersion above = older.get(i - 1);
      if (older.get(i).removedIndex == 0 && above.isStackedOn(older.get(i))) {
        older.set(i - 1, older.remove(i).removed(above.removedIndex, above.removedMillis));
      }
    }
  }

  /** False for a delete marker alone. */
  boolean hasContent() {
    return file.etag() != 0;
  }

  /** Whether this is the version that a removal took away. */
  boolean isRemovedFile() {
    return hasContent() && removedIndex != 0;
  }

  /** Describes it for a listing, with only the attributes of these names. */
  ListedVersion.Builder toProto(List<String> attributes) {
    var listed =
        ListedVersion.newBuilder().setRemovedIndex(removedIndex).setRemovedMillis(removedMillis);
    return hasContent() ? listed.setInfo(file.listed(attributes)) : listed;
  }
}
