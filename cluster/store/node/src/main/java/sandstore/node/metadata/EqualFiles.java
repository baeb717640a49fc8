// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.CommitFile;

/** Finds stored files whose chunks a new file could share. It changes nothing. */
public final class EqualFiles {
  private final FolderTree tree;
  private final ChunkRecords chunks;

  /**
   * The chunks of one or more files, with their current replicas.
   *
   * @param id for {@code CommitFile.shares}
   */
  public record Candidate(long id, List<PlacedChunk> chunks) {}

  EqualFiles(FolderTree tree, ChunkRecords chunks) {
    this.tree = tree;
    this.chunks = chunks;
  }

  /**
   * Counts the separately stored files of this length and hash, up to 2. An empty hash matches each
   * file.
   */
  public int count(String path, long length, ByteString sha256) {
    if (tree.contents().contents().isEmpty()) {
      return 0;
    }
    long scope = tree.scope(CheckedPath.parse(path));
    return (int)
        tree.contents()
            .from(new ContentIndex.Key(scope, length, sha256, Long.MIN_VALUE, Long.MIN_VALUE))
            .limit(2)
            .filter(key ->
                key.scope() == scope
                    && key.length() == length
                    && (sha256.isEmpty() || key.sha256().equals(sha256)))
            .count();
  }

  /**
   * The contents with the length, hash and form of a commit, in its folder. Their order is always
   * the same, so equal files gather on the first.
   */
  public List<Candidate> candidates(CommitFile commit, int limit) {
    long scope = tree.scope(CheckedPath.parse(commit.getPath()));
    ContentIndex index = tree.contents();
    return index
        .from(ContentIndex.Key.of(scope, commit, Long.MIN_VALUE))
        .limit(limit)
        .filter(key -> key.equals(ContentIndex.Key.of(scope, commit, key.content())))
        .map(key ->
            new Candidate(
                key.content(),
                chunks.current(Objects.requireNonNull(index.contents().get(key)).file().chunks())))
        .toList();
  }

  /** The content that the leader has named; null if the folder no longer has it. */
  @Nullable FileVersion named(CheckedPath path, CommitFile commit) {
    var owners =
        tree.contents()
            .contents()
            .get(ContentIndex.Key.of(tree.scope(path), commit, commit.getShares()));
    return owners == null ? null : owners.file().on(chunks.current(owners.file().chunks()));
  }
}
