package sandstore.node.metadata;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.ChunkId;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;

/**
 * The files and chunks of a namespace while one operation is being applied. Thrown away when the
 * operation fails, so that a failure changes nothing.
 */
final class NamespaceDraft {
  final long index;
  final long nowMillis;
  final List<Namespace.Effect> effects = new ArrayList<>();
  private final FolderTree before;
  FolderTree tree;
  ChunkRecords chunks;
  MemberTable members;
  private long nextInode;

  NamespaceDraft(
      FolderTree tree,
      ChunkRecords chunks,
      MemberTable members,
      long nextInode,
      long index,
      long nowMillis) {
    this.before = tree;
    this.tree = tree;
    this.chunks = chunks;
    this.members = members;
    this.nextInode = nextInode;
    this.index = index;
    this.nowMillis = nowMillis;
  }

  long newInode() {
    return nextInode++;
  }

  long nextInode() {
    return nextInode;
  }

  void put(CheckedPath path, Inode inode) {
    tree = tree.with(path, inode);
  }

  /**
   * Checks that no folder above the path has grown beyond its quota. A folder that already exceeded
   * its quota may keep its size or shrink.
   *
   * @throws DefiniteFailure QUOTA_EXCEEDED, naming the folder and the limit
   */
  void checkQuotas(CheckedPath path) {
    for (int depth = 0; depth < path.depth(); depth++) {
      CheckedPath at = path.prefix(depth);
      Folder now = tree.requireFolder(at);
      FolderLimits limits = now.limits();
      if (limits.isNone()) {
        continue;
      }
      Inode then = before.find(at);
      if (exceeds(limits.files(), now.files(), then == null ? 0 : then.files())) {
        throw exceeded(at, counted(now.files(), "file"), counted(limits.files(), "file"));
      }
      if (exceeds(limits.bytes(), now.bytes(), then == null ? 0 : then.bytes())) {
        throw exceeded(at, counted(now.bytes(), "byte"), counted(limits.bytes(), "byte"));
      }
    }
  }

  private static String counted(long number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }

  private static boolean exceeds(long limit, long now, long then) {
    return limit >= 0 && now > limit && now > then;
  }

  private static DefiniteFailure exceeded(CheckedPath path, String would, String may) {
    return new DefiniteFailure(
        Failure.Code.QUOTA_EXCEEDED,
        "folder " + path + " would hold " + would + ", and its quota is " + may);
  }

  /** Removes a subtree, marks its chunks as garbage, and returns its number of files. */
  long remove(CheckedPath path) {
    Inode gone = tree.require(path);
    long before = tree.files();
    tree = tree.without(path);
    List<ChunkName> garbage = new ArrayList<>();
    FolderTree.forEachFile(gone, file -> file.chunks().forEach(chunk -> garbage.add(chunk.name())));
    discard(garbage);
    return before - tree.files();
  }

  /** Lets the new version own its chunks, and discards those that only the old one had. */
  void replaceChunks(@Nullable FileVersion before, FileVersion after) {
    chunks = chunks.claim(after, before);
    if (before == null) {
      return;
    }
    List<ChunkName> garbage = new ArrayList<>();
    for (int i = 0; i < before.chunks().size(); i++) {
      ChunkName name = before.chunks().get(i).name();
      // A chunk's index is its position, so it was kept in its place or not at all.
      if (i >= after.chunks().size() || !after.chunks().get(i).name().equals(name)) {
        garbage.add(name);
      }
    }
    discard(garbage);
  }

  private void discard(List<ChunkName> garbage) {
    for (ChunkName name : garbage) {
      chunks = chunks.discard(name);
    }
    reportGarbage(garbage);
  }

  /** Reports that the chunk store may delete these chunks. */
  void reportGarbage(List<ChunkName> garbage) {
    if (!garbage.isEmpty()) {
      // The list converts lazily, because a removed folder may have a million chunks.
      List<ChunkId> ids = Lists.transform(List.copyOf(garbage), ChunkName::toProto);
      effects.add(new Namespace.Effect.Garbage(ids, index));
    }
  }
}
