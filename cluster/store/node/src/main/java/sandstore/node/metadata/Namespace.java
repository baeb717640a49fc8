package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.ChunkId;
import sandstore.proto.FileInfo;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.ListObjectsResponse;
import sandstore.proto.Manifest;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.proto.Origin;
import sandstore.wire.ChangedPaths;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.object.ObjectKeys;

/**
 * The replicated state machine: immutable and deterministic, without I/O or a clock. Any thread may
 * read it, and a snapshot is just a reference to it.
 *
 * <p>Reads throw {@link DefiniteFailure}: BAD_PATH, NOT_FOUND, NOT_A_FOLDER, IS_A_FOLDER.
 */
public final class Namespace {
  public static final Namespace EMPTY =
      new Namespace(
          FolderTree.EMPTY,
          VersionTable.EMPTY,
          LaggingFiles.NONE,
          ChunkRecords.EMPTY,
          SessionTable.NONE,
          MemberTable.EMPTY,
          FolderTree.ROOT_ID + 1,
          0,
          0);

  private static final int DEFAULT_LIST_LIMIT = 1000;

  final FolderTree tree;
  final VersionTable versions;
  final LaggingFiles lagging;
  final ChunkRecords chunks;
  final SessionTable sessions;
  private final MemberTable members;
  final long nextInode;
  private final long lastIndex;
  private final long lastAtMillis;

  Namespace(
      FolderTree tree,
      VersionTable versions,
      LaggingFiles lagging,
      ChunkRecords chunks,
      SessionTable sessions,
      MemberTable members,
      long nextInode,
      long lastIndex,
      long lastAtMillis) {
    this.tree = tree;
    this.versions = versions;
    this.lagging = lagging;
    this.chunks = chunks;
    this.sessions = sessions;
    this.members = members;
    this.nextInode = nextInode;
    this.lastIndex = lastIndex;
    this.lastAtMillis = lastAtMillis;
  }

  /** The result of applying one operation. */
  public record Step(Namespace next, OperationResult result, List<Effect> effects) {}

  /** Something that happened to the namespace, for events and for the chunk store. */
  public sealed interface Effect {
    /**
     * A file version became visible.
     *
     * @param uploads the distinct uploads of its chunks
     * @param shifts for each upload, the position of its chunks minus their index; empty if all are
     *     0
     */
    record Committed(
        FileInfo file, long index, List<String> uploads, List<Integer> shifts, Origin origin)
        implements Effect {}

    /** A subtree with this many files was removed. */
    record Removed(String path, long files, long index) implements Effect {}

    /** A file or folder moved. {@code replaced} counts the files that it overwrote. */
    record Renamed(String from, String to, long replaced, Map<String, Long> renumbered, long index)
        implements Effect {}

    record Opened(long session, String client, long index) implements Effect {}

    /** A session ended: it was idle too long, exceeded its window, or was closed. */
    record Expired(long session, long index) implements Effect {}

    /**
     * These chunks belong to no file, and no later commit may name them. A log replay repeats old
     * effects, so check {@link #isReferenced} on the newest namespace before deleting a chunk.
     *
     * @param kept how many other chunks have lost an owner, but not their last
     */
    record Garbage(List<ChunkId> chunks, long kept, long index) implements Effect {}

    /** A new process of this node was registered. */
    record Registered(NodeId node, long generation, long incarnation, long index)
        implements Effect {}

    /** A generation began. {@code forgotten} counts the dropped replicas of the previous one. */
    record Admitted(NodeId node, long generation, String zone, long forgotten, long index)
        implements Effect {}

    /** A generation ended. {@code forgotten} counts its dropped replicas. */
    record Retired(NodeId node, long generation, long forgotten, long index) implements Effect {}

    /** This chunk is now listed on these nodes. If it is coded, the id names the moved fragment. */
    record Placed(ChunkId chunk, List<NodeId> replicas, long index) implements Effect {}

    /** The node started or stopped draining. */
    record Draining(NodeId node, boolean on, long index) implements Effect {}
  }

  /**
   * Applies one entry of the log.
   *
   * @param index of the entry; must be higher than that of the last one applied
   * @return the new namespace, and the result; a failure is a result, too, and definite
   * @throws IllegalArgumentException if the entry was applied already: a fault of the caller
   */
  public Step apply(Operation operation, long index) {
    if (index <= lastIndex) {
      throw new IllegalArgumentException(
          "entry " + index + " comes after entry " + lastIndex + ", which is applied");
    }
    return new OperationApplier(this, operation, index).run();
  }

  /**
   * Returns a file of which the operation would delete a version or a delete marker, because the
   * file is at {@link StoragePolicy#MAX_VERSIONS}. It changes nothing, and ignores the session.
   */
  public Optional<String> overflowingFile(Operation operation) {
    return new OperationApplier(this, operation, lastIndex + 1).overflowingFile();
  }

  /** The highest number of older versions and delete markers of a file at or below these paths. */
  public int mostOlderVersions(ChangedPaths paths) {
    return versions.isEmpty()
        ? 0
        : paths.prefixes().stream().mapToInt(versions::longestHistory).max().orElse(0);
  }

  /** Describes a file or folder. */
  public FileInfo stat(String path) {
    CheckedPath parsed = CheckedPath.parse(path);
    Inode inode = parsed.isRoot() ? visibleRoot() : tree.require(parsed);
    FileInfo info = tree.described(parsed, inode);
    long older = versions.bytesBelow(parsed);
    return older == 0 ? info : info.toBuilder().setOlderBytes(older).build();
  }

  /** The policy that applies at a path, which need not exist. */
  public StoragePolicy policy(String path) {
    return tree.policy(CheckedPath.parse(path));
  }

  /** The folder whose policy applies at a path; empty if no folder has one. */
  public String policyFolder(String path) {
    return Objects.toString(tree.policyFolder(CheckedPath.parse(path)), "");
  }

  /** Answers questions about older versions and shared chunks. */
  public VersionQueries versionQueries() {
    return new VersionQueries(tree, versions, lagging, chunks);
  }

  /** Finds files for deduplication. */
  public EqualFiles equalFiles() {
    return new EqualFiles(tree, chunks);
  }

  /** Whether a write to this path is answered before a second site has its chunks. */
  public boolean isAsync(String path) {
    return tree.isAsync(CheckedPath.parse(path));
  }

  /** The root without the unfinished uploads. */
  Folder visibleRoot() {
    return tree.root().without(ObjectKeys.UPLOADS.substring(1));
  }

  /**
   * Returns the path of an object's file.
   *
   * @param bucketDepth how many names of the path are the bucket; 0 returns the path as it is
   */
  public String resolve(String path, int bucketDepth) {
    if (bucketDepth == 0) {
      return path;
    }
    ObjectLocation object = ObjectLocation.of(tree, path, bucketDepth);
    long removedIndex = versions.isEmpty() ? 0 : versions.removedIndex(object.path());
    if (removedIndex != 0 && tree.find(object.file(tree)) == null) {
      throw VersionQueries.removed(
          "no such object: " + path,
          removedIndex,
          NullVersion.isWithoutId(tree.bucket(object.path()), removedIndex));
    }
    return object.existingFile(tree).toString();
  }

  /** Lists one page of the files below a folder, in the order of their keys. */
  public ListObjectsResponse listObjects(ListObjectsRequest request) {
    return new ObjectListing(request).in(tree, versions);
  }

  /**
   * Checks a put before its data is sent. It fails as the put would if the parent is missing, the
   * path is a folder, or a quota would be exceeded.
   *
   * @param length the file's bytes; 0 if not known
   * @return the file that the put would replace; the default instance if there is none
   */
  public FileInfo beforePut(String path, int bucketDepth, long length) {
    if (length < 0) {
      throw badRequest("no file has " + Long.toUnsignedString(length) + " bytes");
    }
    NamespaceDraft draft =
        new NamespaceDraft(
            tree, versions, chunks, members, nextInode, lastIndex + 1, lastAtMillis, false);
    CheckedPath parsed = ApplyCommitFile.target(draft, path, bucketDepth);
    if (bucketDepth != 0) {
      NullVersion.replaceIfSuspended(draft, parsed);
    }
    FileVersion before = ApplyCommitFile.dryRun(draft, parsed, length);
    return before == null ? FileInfo.getDefaultInstance() : before.info(parsed.toString());
  }

  /** Lists the chunks of the file's current version, in order. */
  public Manifest manifest(String path) {
    CheckedPath parsed = CheckedPath.parse(path);
    FileVersion file = tree.requireFile(parsed);
    return chunks.manifest(tree.described(parsed, file), file);
  }

  /** The chunks of a file with their current replicas. */
  private List<PlacedChunk> current(FileVersion file) {
    return chunks.current(file.chunks());
  }

  /**
   * Entries of a folder in order of name (by code points).
   *
   * @param after list names after this one, which need not be there; null or empty: from the first
   * @param limit at most so many; 0 or less: 1000
   */
  public List<FileInfo> list(String folder, @Nullable String after, int limit) {
    CheckedPath path = CheckedPath.parse(folder);
    Folder found = path.isRoot() ? visibleRoot() : tree.requireFolder(path);
    var entries = found.entries().after(after);
    List<FileInfo> infos = new ArrayList<>();
    int most = limit <= 0 ? DEFAULT_LIST_LIMIT : limit;
    while (entries.hasNext() && infos.size() < most) {
      var entry = entries.next();
      FileInfo info = entry.getValue().info(path.child(entry.getKey()));
      infos.add(
          info.toBuilder()
              .clearAttributes()
              .clearBucket()
              .build()); // a page must fit into a message
    }
    return infos;
  }

  /** How many files. */
  public long files() {
    return tree.files();
  }

  /** How many folders, the root not counted. */
  public long folders() {
    return tree.folders() - 1;
  }

  /** How many chunks all files have together. */
  public long chunks() {
    return chunks.owned().size();
  }

  /** The members of the cluster; empty in topologies whose members never change. */
  public MemberTable members() {
    return members;
  }

  /** Whether the operation with this session and sequence was applied and its answer is kept. */
  public boolean hasAnswered(Operation operation) {
    return sessions.hasAnswered(operation);
  }

  /** Whether a file has this chunk. False for an invalid id. */
  public boolean isReferenced(ChunkId id) {
    ChunkName name = ChunkName.orNull(id);
    return name != null && chunks.isReferenced(name);
  }

  /** Whether the chunk is marked as garbage. False for an invalid id. */
  public boolean isGarbage(ChunkId id) {
    ChunkName name = ChunkName.orNull(id);
    return name != null && chunks.garbage().contains(name);
  }

  /** Visits the chunks of all files with their current replicas, sorted by name. */
  public void forEachChunk(Consumer<PlacedChunk> visitor) {
    chunks.owned().forEach(visitor);
  }

  /** The chunks of all files after this one, sorted by name; all of them for null. */
  public Iterator<PlacedChunk> chunksAfter(@Nullable ChunkId id) {
    return id == null ? chunks.owned().iterator() : chunks.owned().after(ChunkName.of(id));
  }

  /** Visits the chunks of each non-empty file with their current replicas, sorted by path. */
  public void forEachFile(Consumer<List<PlacedChunk>> visitor) {
    FolderTree.forEachFile(
        tree.root(),
        file -> {
          if (!file.chunks().isEmpty()) {
            visitor.accept(current(file));
          }
        });
  }

  /** The chunk with its current replicas; null if no file has it. */
  public @Nullable PlacedChunk chunk(ChunkId id) {
    ChunkName name = ChunkName.orNull(id);
    return name == null ? null : chunks.placed(name);
  }

  /** How many chunks are on which nodes. Takes constant time. */
  public ReplicaCounts replicaCounts() {
    return chunks.owned().replicaCounts();
  }

  /** The nodes whose chunks must move away. */
  public SortedSet<NodeId> draining() {
    return chunks.draining();
  }

  /** The latest time that any operation carried. */
  public long lastAtMillis() {
    return lastAtMillis;
  }

  /** The log index of the last applied operation. Other kinds of entries do not count. */
  public long lastIndex() {
    return lastIndex;
  }

  /** Equal on nodes that have applied the same entries. Kept up to date with every operation. */
  public long stateHash() {
    return tree.hash()
        + versions.hash()
        + lagging.hash()
        + chunks.hash()
        + sessions.hash()
        + members.hash()
        + scalars(chunks.garbage());
  }

  /** The same from scratch, in time linear in the size of the state. */
  public long recomputeHash() {
    long sum =
        FolderTree.of(tree.root()).hash()
            + versions.recomputedHash()
            + lagging.recomputedHash()
            + chunks.recomputedHash()
            + scalars(chunks.garbage().recomputed());
    sum += members.recomputed().hash();
    for (ClientSession session : sessions.byId().values()) {
      sum += session.hash();
    }
    return sum;
  }

  private long scalars(GarbageMarks garbage) {
    return StateHash.scalars(
        lastIndex,
        lastAtMillis,
        nextInode,
        garbage.youngSinceMillis(),
        garbage.youngHash(),
        garbage.oldHash());
  }

  @Override
  public String toString() {
    return files() + " files in " + folders() + " folders at index " + lastIndex;
  }
}
