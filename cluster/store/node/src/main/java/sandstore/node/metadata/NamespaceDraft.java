package sandstore.node.metadata;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.ChunkId;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.Origin;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.PackedChunkList;
import sandstore.wire.object.ObjectKeys;

/**
 * The files and chunks of a namespace while one operation is being applied. Thrown away when the
 * operation fails, so that a failure changes nothing.
 */
final class NamespaceDraft {
  final long index;
  final long nowMillis;

  /**
   * Whether the entry is from before format 4. It must give the state that it gave then, also where
   * that was wrong: later entries depend on it, and the chunks that it released are deleted.
   */
  final boolean legacy;

  final List<Namespace.Effect> effects = new ArrayList<>();
  private FolderTree before;
  private VersionTable versionsBefore;
  private final List<ChunkName> garbage = new ArrayList<>();
  private final Set<ChunkName> stillOwned = new HashSet<>();
  VersionTable versions;
  FolderTree tree;
  ChunkRecords chunks;
  MemberTable members;
  LaggingFiles lagging = LaggingFiles.NONE;

  /** As the entry names them. */
  SiteGroups sites = SiteGroups.NONE;

  /** Whether the entry has format 6 or later. */
  boolean hasBucketFormat;

  /** Whether the entry has format 7 or later. */
  boolean hasExactVersions;

  /** The etag of a current version that is not kept when it leaves the tree; 0 for none. */
  long replacedEtag;

  /** A file that this entry takes a version from, in a folder that retains all versions. */
  @Nullable String overflowingFile;

  private long nextInode;

  NamespaceDraft(
      FolderTree tree,
      VersionTable versions,
      ChunkRecords chunks,
      MemberTable members,
      long nextInode,
      long index,
      long nowMillis,
      boolean legacy) {
    this.legacy = legacy;
    this.before = tree;
    this.tree = tree;
    this.versionsBefore = versions;
    this.versions = versions;
    this.chunks = chunks;
    this.members = members;
    this.nextInode = nextInode;
    this.index = index;
    this.nowMillis = nowMillis;
  }

  /** A draft for a dry run. Its changes do not reach this one. */
  NamespaceDraft scratch() {
    NamespaceDraft scratch = next();
    scratch.before = before;
    scratch.versionsBefore = versionsBefore;
    scratch.replacedEtag = replacedEtag;
    return scratch;
  }

  /** A draft for one step of this entry. Only {@link #adopt} keeps its changes. */
  NamespaceDraft next() {
    var next =
        new NamespaceDraft(tree, versions, chunks, members, nextInode, index, nowMillis, legacy);
    next.lagging = lagging;
    next.sites = sites;
    next.hasBucketFormat = hasBucketFormat;
    next.hasExactVersions = hasExactVersions;
    return next;
  }

  void adopt(NamespaceDraft step) {
    tree = step.tree;
    versions = step.versions;
    chunks = step.chunks;
    lagging = step.lagging;
    nextInode = step.nextInode;
    overflowingFile = overflowingFile == null ? step.overflowingFile : overflowingFile;
    effects.addAll(step.effects);
  }

  /** The older versions of a key as a restore sees them: without the stacked markers on top. */
  List<OlderVersion> restorable(String key) {
    List<OlderVersion> older = versions.of(key);
    int top = 0;
    while (hasBucketFormat
        && top + 1 < older.size()
        && older.get(top).isStackedOn(older.get(top + 1))) {
      top++;
    }
    return older.subList(top, older.size());
  }

  /** The first of {@link #restorable} for each key at or below a path. */
  Stream<OlderVersion> newestWithin(CheckedPath path) {
    return Streams.stream(VersionTable.within(versions.files(), path, ""))
        .map(key -> restorable(key).get(0));
  }

  long newInode() {
    return nextInode++;
  }

  long nextInode() {
    return nextInode;
  }

  /** Refuses the name that an object has in a folder, because both would have the same versions. */
  void refuseReservedName(CheckedPath path) {
    if (!legacy && path.names().contains(ObjectKeys.SELF)) {
      throw new DefiniteFailure(
          Failure.Code.BAD_PATH, "only a file may have the name " + ObjectKeys.SELF + ": " + path);
    }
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
      if (!legacy && !(then instanceof Folder old && old.limits().equals(limits))) {
        continue; // a restored quota does not refuse the files that return with it
      }
      if (exceeds(limits.files(), now.files(), then == null ? 0 : then.files())) {
        throw exceeded(at, counted(now.files(), "file"), counted(limits.files(), "file"));
      }
      long older = versions.bytesBelow(at);
      long bytesBefore = (then == null ? 0 : then.bytes()) + versionsBefore.bytesBelow(at);
      if (exceeds(limits.bytes(), now.bytes() + older, bytesBefore)) {
        String would =
            counted(now.bytes() + older, "byte") + (older == 0 ? "" : " with its older versions");
        throw exceeded(at, would, counted(limits.bytes(), "byte"));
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

  /** Gives each chunk of a file one more owner. */
  void share(FileVersion file) {
    file.chunks().forEach(chunk -> chunks = chunks.share(chunk.name()));
  }

  /** Takes one owner from each chunk of a file. {@link #reportReleased} must follow. */
  void release(FileVersion file) {
    file.chunks().forEach(chunk -> release(chunk.name()));
  }

  void release(ChunkName name) {
    boolean last = chunks.owners().of(name) == 1;
    chunks = chunks.release(name);
    if (last) {
      garbage.add(name);
      stillOwned.remove(name);
    } else {
      stillOwned.add(name);
    }
  }

  /** Reports the chunks that have lost an owner since the last call. */
  void reportReleased() {
    reportGarbage(garbage, stillOwned.size());
    garbage.clear();
    stillOwned.clear();
  }

  /** Reports that a file has a new current version, or new chunks. */
  FileInfo reportCommitted(CheckedPath path, FileVersion file, Origin origin) {
    FileInfo info = tree.described(path, file);
    Map<Long, Integer> shifts = new LinkedHashMap<>();
    for (int i = 0; i < file.chunks().size() && shifts.size() < PackedChunkList.MAX_UNPACKED; i++) {
      ChunkName name = file.chunks().get(i).name();
      shifts.putIfAbsent(name.upload(), i - name.index());
    }
    effects.add(
        new Namespace.Effect.Committed(
            info,
            index,
            shifts.keySet().stream().map(HexFormat.of()::toHexDigits).toList(),
            shifts.values().stream().allMatch(shift -> shift == 0)
                ? List.of()
                : List.copyOf(shifts.values()),
            origin));
    return info;
  }

  /**
   * Reports that the chunk store may delete these chunks.
   *
   * @param kept how many other chunks have lost an owner, but not their last
   */
  void reportGarbage(List<ChunkName> marked, int kept) {
    if (!marked.isEmpty() || kept > 0) {
      // The list converts lazily, because a removed folder may have a million chunks.
      List<ChunkId> ids = Lists.transform(List.copyOf(marked), ChunkName::toProto);
      effects.add(new Namespace.Effect.Garbage(ids, kept, index));
    }
  }
}
