// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.event;

import com.google.common.collect.Lists;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkUse.State;
import sandstore.proto.Event;
import sandstore.proto.FileCommitted;
import sandstore.proto.FileRenamed;
import sandstore.proto.Origin;
import sandstore.proto.SurveyedFile;

/**
 * Follows each version of each file through the entries that change it, and knows which versions
 * use a chunk. The caller decides which entries count. Not thread-safe.
 */
public final class FileTable {
  /**
   * How a file has left a path.
   *
   * @param entry null if only a survey has shown that the file is gone
   */
  public record Departure(TrackedVersion version, @Nullable LabEvent entry) {}

  /** The chunks of one write. */
  private static final class Upload {
    /** The path that its client has named. */
    String path = "";

    /** By index. A client commits its last attempt. */
    final Map<Integer, ChunkId> lastAttempts = new TreeMap<>();

    /** The versions with some of its chunks, oldest first. */
    final Deque<TrackedVersion> users = new ArrayDeque<>(1);
  }

  private final int limit;
  private final NavigableMap<String, TrackedVersion> current = new TreeMap<>();
  private final Map<String, Departure> departures = new LinkedHashMap<>();
  private final Map<String, Upload> uploads = new LinkedHashMap<>();
  private final Deque<TrackedVersion> versions = new ArrayDeque<>();

  /**
   * @param limit beyond this many versions, uploads or former names, it forgets the oldest
   */
  public FileTable(int limit) {
    this.limit = limit;
  }

  public Optional<TrackedVersion> at(String path) {
    return Optional.ofNullable(current.get(path));
  }

  public Collection<TrackedVersion> current() {
    return current.values();
  }

  /** The last file that has left this path. */
  public Optional<Departure> departure(String path) {
    return Optional.ofNullable(departures.get(path));
  }

  /** The path that the client has named when it sent this chunk; empty if it is not known. */
  public String sentTo(ChunkId chunk) {
    Upload upload = uploads.get(chunk.getUpload());
    return upload == null ? "" : upload.path;
  }

  /** The versions that have this chunk or fragment, oldest first. */
  public Stream<TrackedVersion> users(ChunkId chunk) {
    Upload upload = uploads.get(chunk.getUpload());
    Optional<ChunkId> whole = Optional.of(ChunkEvents.whole(chunk));
    return Stream.ofNullable(upload)
        .flatMap(known -> known.users.stream())
        .filter(
            user -> chunk(user, chunk.getIndex() + user.shift(chunk.getUpload())).equals(whole));
  }

  /** The chunk at a position; empty if no event has named it. An append's upload comes last. */
  public Optional<ChunkId> chunk(TrackedVersion version, int position) {
    if (position < 0 || position >= version.commit.getChunks()) {
      return Optional.empty();
    }
    if (!version.listed.isEmpty()) {
      return Optional.of(version.listed.get(position));
    }
    for (String id : Lists.reverse(version.commit.getUploadsList())) {
      Upload upload = uploads.get(id);
      ChunkId found = upload == null ? null : upload.lastAttempts.get(position - version.shift(id));
      if (found != null) {
        return Optional.of(found);
      }
    }
    return Optional.empty();
  }

  /** Notes the chunk that an event is about. */
  public void see(Event event) {
    ChunkEvents.subject(event).ifPresent(this::see);
    if (event.hasChunkSent()) {
      upload(event.getChunkSent().getId().getUpload()).path = event.getChunkSent().getPath();
    }
  }

  private void see(ChunkId chunk) {
    upload(chunk.getUpload())
        .lastAttempts
        .merge(
            chunk.getIndex(),
            ChunkEvents.whole(chunk),
            (a, b) -> a.getAttempt() < b.getAttempt() ? b : a);
  }

  /** Applies one report of a commit, a rename or a removal. */
  public void apply(LabEvent entry) {
    Event event = entry.event();
    switch (event.getKindCase()) {
      case FILE_COMMITTED -> put(add(event.getFileCommitted(), State.CURRENT)).changedBy(entry);
      case FILE_REMOVED -> take(event.getFileRemoved().getPath(), entry).forEach(FileTable::remove);
      case FILE_RENAMED -> rename(event.getFileRenamed(), entry);
      default -> throw new IllegalArgumentException("not a change of a file: " + event);
    }
  }

  /** Adds a version that uses its chunks, and has no place among the current files. */
  public TrackedVersion add(FileCommitted commit, State state) {
    TrackedVersion version = new TrackedVersion(commit);
    version.state = state;
    commit.getUploadsList().forEach(id -> upload(id).users.add(version));
    versions.add(version);
    if (versions.size() > limit) {
      forget(versions.remove());
    }
    return version;
  }

  private TrackedVersion put(TrackedVersion version) {
    TrackedVersion before = current.put(version.path, version);
    Departure left = departures.remove(version.path);
    Origin origin = version.commit.getOrigin();
    if (before != null) {
      before.state = origin == Origin.CONVERTED ? State.CONVERTED : State.REPLACED;
    } else if (left != null
        && left.version.state == State.REMOVED
        && left.version.path.equals(version.path)
        && (origin == Origin.RESTORED || version.number > 1)) { // the folder keeps versions
      before = left.version;
    }
    if (before != null) {
      before.next = version;
      version.previous = before;
    }
    return version;
  }

  private static void remove(TrackedVersion version) {
    version.state = State.REMOVED;
  }

  private void rename(FileRenamed rename, LabEvent entry) {
    List<TrackedVersion> moved = take(rename.getFrom(), entry);
    TrackedVersion replaced = rename.getReplaced() > 0 ? current.remove(rename.getTo()) : null;
    if (replaced != null) {
      replaced.state = State.REPLACED;
      replaced.changedBy(entry);
      depart(replaced, entry);
    }
    for (TrackedVersion version : moved) {
      version.path = rename.getTo() + version.path.substring(rename.getFrom().length());
      current.put(version.path, version);
    }
    for (int i = 0; i < Math.min(rename.getRenumberedCount(), rename.getVersionsCount()); i++) {
      long number = rename.getVersions(i);
      at(rename.getRenumbered(i)).ifPresent(version -> version.number = number);
    }
  }

  /** Takes a file, or all files of a folder, from their paths. */
  private List<TrackedVersion> take(String path, LabEvent entry) {
    List<TrackedVersion> taken = new ArrayList<>(current.subMap(path, true, path, true).values());
    taken.addAll(current.subMap(path + '/', path + (char) ('/' + 1)).values());
    for (TrackedVersion version : taken) {
      current.remove(version.path);
      version.changedBy(entry);
      depart(version, entry);
    }
    return taken;
  }

  private void depart(TrackedVersion version, @Nullable LabEvent entry) {
    departures.put(version.path, new Departure(version, entry));
    trim(departures);
  }

  /** Adds a surveyed version, unless an entry has reported it. */
  public void learn(SurveyedFile file) {
    file.getChunksList().forEach(this::see); // a replayed commit names only the uploads
    if (file.getChunksCount() == 0
        || upload(file.getChunks(0).getUpload()).users.stream().noneMatch(v -> is(v, file))) {
      if (file.getOlderVersion() == 0 && !current.containsKey(file.getPath())) {
        put(add(file, State.CURRENT));
      } else {
        add(file, State.REPLACED);
      }
    }
  }

  /** Makes the current files those of a complete survey. */
  public void correct(Collection<SurveyedFile> survey) {
    Set<String> paths = new HashSet<>();
    for (SurveyedFile file : survey) {
      TrackedVersion known = current.get(file.getPath());
      if (file.getOlderVersion() == 0 && paths.add(file.getPath())) {
        if (known == null || !is(known, file)) {
          put(add(file, State.CURRENT));
        } else {
          known.listed = file.getChunksList();
          known.number = Math.max(known.number, file.getVersion()); // older nodes do not report it
        }
      }
    }
    // A survey without version numbers is from an older node, which lists no empty files.
    boolean hasEmpty = survey.stream().anyMatch(file -> file.getVersion() > 0);
    for (TrackedVersion version : List.copyOf(current.values())) {
      if ((hasEmpty || version.commit.getChunks() > 0) && !paths.contains(version.path)) {
        current.remove(version.path);
        remove(version);
        depart(version, null);
      }
    }
  }

  private static boolean is(TrackedVersion version, SurveyedFile file) {
    return version.commit.getEtag() == file.getIndex()
        && version.commit.getChunks() == file.getChunksCount()
        && (file.getChunksCount() == 0
            || version.commit.getUploadsList().indexOf(file.getChunks(0).getUpload()) == 0);
  }

  private TrackedVersion add(SurveyedFile file, State state) {
    Map<String, Integer> shifts = new LinkedHashMap<>();
    for (int position = 0; position < file.getChunksCount(); position++) {
      ChunkId chunk = file.getChunks(position);
      shifts.putIfAbsent(chunk.getUpload(), position - chunk.getIndex());
    }
    var commit =
        FileCommitted.newBuilder()
            .setPath(file.getPath())
            .setEtag(file.getIndex())
            .setVersion(Math.max(file.getVersion(), file.getOlderVersion()))
            .setLength(file.getLength())
            .setChunks(file.getChunksCount())
            .setPolicy(file.getPolicy())
            .addAllUploads(shifts.keySet())
            .addAllShifts(shifts.values());
    TrackedVersion version = add(commit.build(), state);
    version.listed = file.getChunksList();
    return version;
  }

  private Upload upload(String id) {
    Upload upload = uploads.computeIfAbsent(id, unused -> new Upload());
    trim(uploads);
    return upload;
  }

  private void trim(Map<String, ?> oldestFirst) {
    if (oldestFirst.size() > limit) {
      oldestFirst.remove(oldestFirst.keySet().iterator().next());
    }
  }

  private void forget(TrackedVersion version) {
    current.remove(version.path, version);
    for (String id : version.commit.getUploadsList()) {
      Optional.ofNullable(uploads.get(id)).ifPresent(upload -> upload.users.remove(version));
    }
    version.next().ifPresent(next -> next.previous = null);
    version.next = null;
  }
}
