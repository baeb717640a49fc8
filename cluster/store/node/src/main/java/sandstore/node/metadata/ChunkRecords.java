package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.ChunkRef;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PackedChunkList;

/**
 * The replicated state of chunks.
 *
 * @param owned the chunks of all files, with their current replicas. A file version lists only the
 *     nodes to which its chunks were first written
 * @param owners how many files and older versions have each of them. A chunk is garbage when its
 *     last owner is gone
 * @param garbage chunks that no commit may name
 * @param draining nodes whose chunks must move away
 * @param placesHash the sum of {@link StateHash#place} over all owned chunks
 */
record ChunkRecords(
    ChunkTable owned,
    OwnerCounts owners,
    GarbageMarks garbage,
    TreePSet<NodeId> draining,
    long placesHash) {
  static final ChunkRecords EMPTY =
      new ChunkRecords(ChunkTable.EMPTY, OwnerCounts.NONE, GarbageMarks.NONE, TreePSet.empty(), 0);

  boolean isReferenced(ChunkName name) {
    return owned.contains(name);
  }

  /** The chunk with its current replicas; null if no file has it. */
  @Nullable PlacedChunk placed(ChunkName name) {
    return owned.find(name);
  }

  /** The same chunk with its current replicas. */
  PlacedChunk current(PlacedChunk chunk) {
    PlacedChunk placed = placed(chunk.name());
    return placed == null ? chunk : placed;
  }

  /** The same chunks with their current replicas. Returns the argument if none has moved. */
  List<PlacedChunk> current(List<PlacedChunk> chunks) {
    return haveMoved(chunks) ? chunks.stream().map(this::current).toList() : chunks;
  }

  /** Lists the chunks of a version with their current replicas. */
  Manifest manifest(FileInfo info, FileVersion file) {
    Manifest.Builder manifest = Manifest.newBuilder().setInfo(info);
    if (file.chunks().size() > PackedChunkList.MAX_UNPACKED) {
      return manifest.setPacked(PlacedChunks.pack(current(file.chunks()), file.length())).build();
    }
    for (PlacedChunk chunk : current(file.chunks())) {
      int plain = file.plainLength(manifest.getChunksCount());
      ChunkRef ref = chunk.toProto();
      manifest.addChunks(plain == chunk.length() ? ref : ref.toBuilder().setPlain(plain).build());
    }
    return manifest.build();
  }

  /** Whether the replicas of any of these chunks have changed. */
  boolean haveMoved(List<PlacedChunk> chunks) {
    for (PlacedChunk chunk : chunks) {
      if (owned.hasMoved(chunk.name(), chunk.replicas())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Adds the chunks of a new file version. A chunk of the previous version keeps its replicas.
   *
   * @param before the version that it replaces, whose chunks it may keep
   * @throws DefiniteFailure BAD_REQUEST when a chunk is garbage or another file's, or has the name
   *     of a chunk of the last version and other bytes
   */
  ChunkRecords claim(FileVersion file, @Nullable FileVersion before) {
    ChunkRecords claimed = this;
    List<PlacedChunk> earlier = before == null ? List.of() : before.chunks();
    for (int at = 0; at < file.chunks().size(); at++) {
      PlacedChunk chunk = file.chunks().get(at); // a kept chunk keeps its position
      PlacedChunk kept = at < earlier.size() ? earlier.get(at) : null;
      if (kept != null && kept.name().equals(chunk.name())) {
        if (!kept.sameBytes(chunk)
            || (before != null && before.plainLength(at) != file.plainLength(at))) {
          throw badRequest(
              "chunk " + chunk.name() + " is there with other bytes: chunks never change");
        }
      } else if (owned.contains(chunk.name())) {
        throw badRequest("chunk " + chunk.name() + " belongs to another file");
      } else if (garbage.contains(chunk.name())) {
        throw badRequest("chunk " + chunk.name() + " is marked as garbage: upload it again");
      } else {
        claimed = claimed.plus(chunk);
      }
    }
    return claimed;
  }

  private ChunkRecords plus(PlacedChunk chunk) {
    return new ChunkRecords(
        owned.with(chunk), owners, garbage, draining, placesHash + StateHash.place(chunk));
  }

  private ChunkRecords minus(PlacedChunk chunk) {
    return new ChunkRecords(
        owned.without(chunk), owners, garbage, draining, placesHash - StateHash.place(chunk));
  }

  /** Sets the replicas of a chunk that a file has. */
  ChunkRecords place(PlacedChunk chunk) {
    PlacedChunk before = placed(chunk.name());
    if (before == null) {
      throw new IllegalStateException(chunk.name() + " belongs to no file");
    }
    long hash = placesHash - StateHash.place(before) + StateHash.place(chunk);
    return new ChunkRecords(owned.with(chunk), owners, garbage, draining, hash);
  }

  /**
   * Removes a node from the replicas of all chunks, and from the draining nodes. A chunk that was
   * only on this node then has no replica: its data is lost.
   */
  ChunkRecords forget(NodeId node) {
    ChunkRecords now = draining(node, false);
    if (owned.replicaCounts().chunksOn(node) == 0) {
      return now;
    }
    for (PlacedChunk chunk : owned) {
      if (chunk.replicas().contains(node)) {
        now = now.place(chunk.without(Set.of(node)));
      }
    }
    return now;
  }

  /** Gives a chunk one more owner. */
  ChunkRecords share(ChunkName name) {
    return withOwners(name, owners.of(name) + 1);
  }

  private ChunkRecords withOwners(ChunkName name, int count) {
    return new ChunkRecords(owned, owners.with(name, count), garbage, draining, placesHash);
  }

  /** Takes a chunk from one of its owners, and marks it if that was the last. */
  ChunkRecords release(ChunkName name) {
    int left = owners.of(name) - 1;
    if (left > 0) {
      return withOwners(name, left);
    }
    PlacedChunk gone = placed(name);
    return (gone == null ? this : minus(gone)).mark(name);
  }

  /** Marks a chunk that belongs to no file. */
  ChunkRecords mark(ChunkName name) {
    return with(garbage.plus(name));
  }

  ChunkRecords at(long nowMillis) {
    return with(garbage.at(nowMillis));
  }

  private ChunkRecords with(GarbageMarks marks) {
    return marks == garbage ? this : new ChunkRecords(owned, owners, marks, draining, placesHash);
  }

  ChunkRecords draining(NodeId node, boolean on) {
    TreePSet<NodeId> next = on ? draining.plus(node) : draining.minus(node);
    return new ChunkRecords(owned, owners, garbage, next, placesHash);
  }

  /** Rebuilds the chunk table from the files of a snapshot. */
  static ChunkRecords of(
      FolderTree tree,
      VersionTable versions,
      LaggingFiles lagging,
      GarbageMarks garbage,
      TreePSet<NodeId> draining) {
    ChunkRecords[] records = {
      new ChunkRecords(ChunkTable.EMPTY, OwnerCounts.NONE, garbage, draining, 0)
    };
    Consumer<FileVersion> add =
        file -> file.chunks().forEach(chunk -> records[0] = records[0].own(chunk));
    FolderTree.forEachFile(tree.root(), add);
    versions.files().values().forEach(older -> older.versions().forEach(v -> add.accept(v.file())));
    lagging.byId().keySet().forEach(id -> Optional.ofNullable(lagging.safe(id)).ifPresent(add));
    return records[0];
  }

  private ChunkRecords own(PlacedChunk chunk) {
    return isReferenced(chunk.name()) ? share(chunk.name()) : plus(chunk);
  }

  /** Computes {@link #hash} from scratch. */
  long recomputedHash() {
    long sum = 0;
    for (PlacedChunk chunk : owned) {
      sum += StateHash.place(chunk);
    }
    return sum + drainingHash();
  }

  long hash() {
    return placesHash + drainingHash();
  }

  private long drainingHash() {
    long sum = 0;
    for (NodeId node : draining) {
      sum += StateHash.draining(node);
    }
    return sum;
  }
}
