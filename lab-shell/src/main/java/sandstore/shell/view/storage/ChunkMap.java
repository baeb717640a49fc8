package sandstore.shell.view.storage;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import sandstore.lab.event.LabEvent;
import sandstore.lab.reply.ByteSizes;
import sandstore.proto.ChunkId;
import sandstore.proto.Event;
import sandstore.proto.FileCommitted;
import sandstore.proto.RepairDone;
import sandstore.shell.view.draw.Ink;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;

/** Which node has which copy of which chunk, by the events so far. */
final class ChunkMap {
  /** One copy on one node. */
  enum Copy {
    WRITING('~', Ink.WARN),
    STORED('●', Ink.GOOD),
    CORRUPT('!', Ink.BAD),
    TRASHED('○', Ink.DIM);

    final char glyph;
    final Ink ink;

    Copy(char glyph, Ink ink) {
      this.glyph = glyph;
      this.ink = ink;
    }
  }

  /** One chunk of one upload. */
  static final class Chunk {
    final TreeMap<String, Copy> copies = new TreeMap<>();

    /** Of a coded chunk, the fragment that each node has. */
    final TreeMap<String, Integer> fragments = new TreeMap<>();

    boolean repairing;

    /** What the last repair of a fragment read; empty if there was none. */
    String rebuilt = "";
  }

  /** One upload: chunks that were written together. Copies of a file share them. */
  static final class Upload {
    final TreeMap<Integer, Chunk> chunks = new TreeMap<>();
    final Set<String> owners = new LinkedHashSet<>();
    Redundancy redundancy = Redundancy.DEFAULT;
    String path = "";
    boolean removed;
    long newest;

    /** The position of its chunks in their file minus their index. Above 0 for a joined part. */
    int shift;

    /** Whether the events show its write. If not, nodes can have copies that this map lacks. */
    boolean seenWritten;
  }

  final Map<String, Upload> uploads = new LinkedHashMap<>();
  private final NavigableMap<String, List<String>> current = new TreeMap<>();

  /** Returns whether the event is about chunks or files. */
  boolean add(LabEvent at) {
    Event e = at.event();
    switch (e.getKindCase()) {
      case CHUNK_STARTED -> set(at, e.getChunkStarted().getId(), Copy.WRITING);
      case CHUNK_STORED -> set(at, e.getChunkStored().getId(), Copy.STORED);
      case REPLICA_CORRUPT -> set(at, e.getReplicaCorrupt().getId(), Copy.CORRUPT);
      case REPLICA_REPAIRED -> set(at, e.getReplicaRepaired().getId(), Copy.STORED);
      case CHUNK_TRASHED -> set(at, e.getChunkTrashed().getId(), Copy.TRASHED);
      case CHUNK_DELETED -> deleted(at, e.getChunkDeleted().getId());
      case REPAIR_QUEUED -> chunk(at, e.getRepairQueued().getId()).repairing = true;
      case REPAIR_DONE -> repaired(chunk(at, e.getRepairDone().getId()), e.getRepairDone());
      case FILE_COMMITTED -> committed(e.getFileCommitted());
      case FILE_REMOVED -> removed(e.getFileRemoved().getPath());
      case FILE_RENAMED -> renamed(e.getFileRenamed().getFrom(), e.getFileRenamed().getTo());
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Forgets the oldest uploads. */
  void trim(int kept) {
    while (uploads.size() > kept) {
      var oldest = uploads.entrySet().iterator().next();
      uploads.remove(oldest.getKey());
      current.computeIfPresent(
          oldest.getValue().path,
          (path, ids) -> ids.stream().anyMatch(uploads::containsKey) ? ids : null);
    }
  }

  private Chunk chunk(LabEvent at, ChunkId id) {
    Upload upload = uploads.computeIfAbsent(id.getUpload(), u -> new Upload());
    upload.seenWritten |=
        upload.newest == 0
            && upload.path.isEmpty()
            && (at.event().hasChunkStarted() || at.event().hasChunkStored());
    upload.newest = at.order();
    return upload.chunks.computeIfAbsent(id.getIndex(), i -> new Chunk());
  }

  private void set(LabEvent at, ChunkId id, Copy copy) {
    Chunk chunk = chunk(at, id);
    String node = at.event().getNode();
    if (copy == Copy.TRASHED
        && chunk.fragments.getOrDefault(node, id.getFragment()) != id.getFragment()) {
      return; // the node has another fragment now
    }
    chunk.copies.put(node, copy);
    if (id.getFragment() != 0) {
      chunk.fragments.put(node, id.getFragment());
    }
  }

  private static void repaired(Chunk chunk, RepairDone done) {
    chunk.repairing = false;
    if (done.getRebuilt() > 0) {
      chunk.rebuilt =
          "repair read "
              + ByteSizes.of(done.getBytes())
              + " for "
              + ByteSizes.of(done.getRebuilt());
    }
  }

  private void deleted(LabEvent at, ChunkId id) {
    Chunk chunk = chunk(at, id);
    if (chunk.fragments.remove(at.event().getNode(), id.getFragment()) || id.getFragment() == 0) {
      chunk.copies.remove(at.event().getNode());
    }
    Upload upload = uploads.get(id.getUpload());
    if (upload != null && upload.chunks.values().stream().allMatch(c -> c.copies.isEmpty())) {
      uploads.remove(id.getUpload());
    }
  }

  private void committed(FileCommitted file) {
    committed(file.getUploadsList(), file.getPath());
    Redundancy redundancy = StoragePolicy.of(file.getPolicy()).redundancy();
    file.getUploadsList()
        .forEach(id -> uploads.computeIfAbsent(id, u -> new Upload()).redundancy = redundancy);
    for (int i = 0; i < file.getUploadsCount(); i++) {
      Objects.requireNonNull(uploads.get(file.getUploads(i))).shift =
          i < file.getShiftsCount() ? file.getShifts(i) : 0;
    }
  }

  private void committed(List<String> ids, String path) {
    List<String> before = current.put(path, ids);
    if (before != null) {
      before.stream().filter(id -> !ids.contains(id)).forEach(id -> disown(id, path));
    }
    for (String id : ids) {
      Upload upload = uploads.computeIfAbsent(id, u -> new Upload());
      upload.owners.add(path);
      upload.path = upload.owners.iterator().next();
      upload.removed = false;
    }
  }

  private void removed(String path) {
    take(path).forEach((file, ids) -> ids.forEach(id -> disown(id, file)));
  }

  /** Removes and returns a file, or all files of a folder. */
  private Map<String, List<String>> take(String path) {
    Map<String, List<String>> files = new TreeMap<>(current.subMap(path, true, path, true));
    files.putAll(current.subMap(path + '/', path + (char) ('/' + 1)));
    files.keySet().forEach(current::remove);
    return files;
  }

  private void disown(String id, String path) {
    Upload upload = uploads.get(id);
    if (upload != null) {
      upload.owners.remove(path);
      upload.removed = upload.owners.isEmpty();
      upload.path = upload.removed ? path : upload.owners.iterator().next();
    }
  }

  private void renamed(String from, String to) {
    take(from)
        .forEach(
            (path, ids) -> {
              ids.forEach(id -> disown(id, path));
              committed(ids, to + path.substring(from.length()));
            });
  }
}
