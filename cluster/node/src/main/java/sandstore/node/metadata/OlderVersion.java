// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.List;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.ListedVersion;

/**
 * A version that is no longer current. It still owns its chunks.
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

  /** Describes it for a listing, with only the attributes of these names. */
  ListedVersion.Builder toProto(List<String> attributes) {
    return ListedVersion.newBuilder()
        .setInfo(file.listed(attributes))
        .setRemovedIndex(removedIndex)
        .setRemovedMillis(removedMillis);
  }
}
