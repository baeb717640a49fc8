package sandstore.shell.view.storage;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import sandstore.lab.event.LabEvent;
import sandstore.proto.ChunkId;
import sandstore.proto.Event;
import sandstore.shell.view.draw.Ink;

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
    boolean repairing;
  }

  /** One upload: the chunks of one version of one file. */
  static final class Upload {
    final TreeMap<Integer, Chunk> chunks = new TreeMap<>();
    String path = "";
    boolean removed;
    long newest;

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
      case REPAIR_DONE -> chunk(at, e.getRepairDone().getId()).repairing = false;
      case FILE_COMMITTED ->
          committed(e.getFileCommitted().getUploadsList(), e.getFileCommitted().getPath());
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
    chunk(at, id).copies.put(at.event().getNode(), copy);
  }

  private void deleted(LabEvent at, ChunkId id) {
    Chunk chunk = chunk(at, id);
    chunk.copies.remove(at.event().getNode());
    Upload upload = uploads.get(id.getUpload());
    if (upload != null && upload.chunks.values().stream().allMatch(c -> c.copies.isEmpty())) {
      uploads.remove(id.getUpload());
    }
  }

  private void committed(List<String> ids, String path) {
    List<String> before = current.put(path, ids);
    if (before != null) {
      before.stream().filter(id -> !ids.contains(id)).forEach(this::markRemoved);
    }
    ids.forEach(id -> uploads.computeIfAbsent(id, u -> new Upload()).path = path);
  }

  private void removed(String path) {
    take(path).values().forEach(ids -> ids.forEach(this::markRemoved));
  }

  /** Removes and returns a file, or all files of a folder. */
  private Map<String, List<String>> take(String path) {
    Map<String, List<String>> files = new TreeMap<>(current.subMap(path, true, path, true));
    files.putAll(current.subMap(path + '/', path + (char) ('/' + 1)));
    files.keySet().forEach(current::remove);
    return files;
  }

  private void markRemoved(String id) {
    Upload upload = uploads.get(id);
    if (upload != null) {
      upload.removed = true;
    }
  }

  private void renamed(String from, String to) {
    take(from).forEach((path, ids) -> committed(ids, to + path.substring(from.length())));
  }
}
