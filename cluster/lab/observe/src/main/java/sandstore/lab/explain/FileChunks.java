// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.MultimapBuilder;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import sandstore.lab.event.ChunkEvents;
import sandstore.lab.event.FileTable;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.TrackedVersion;
import sandstore.lab.eventtext.ChunkSentences;
import sandstore.lab.eventtext.EventSentence;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkUse;
import sandstore.proto.Event;
import sandstore.wire.text.English;

/** Finds the chunks of a file, and explains how each copy came to its node or left it. */
final class FileChunks {
  private static final int MAX_READS = 3;
  private static final int MAX_SHARERS = 3;
  private static final ChunkUse UNUSED =
      ChunkUse.newBuilder().setState(ChunkUse.State.UNUSED).build();

  /** A whole chunk, with the file and the version under which the answer names it. */
  record Chunk(ChunkId id, String path, ChunkUse use) {
    int position() {
      return id.getIndex() + use.getShift();
    }
  }

  private final EventStory story;
  private final FileTable table;
  private final ListMultimap<ChunkId, LabEvent> events =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();

  FileChunks(EventStory story, FileTable table) {
    this.story = story;
    this.table = table;
    for (LabEvent at : story.all(e -> ChunkEvents.subject(e).isPresent())) {
      events.put(ChunkEvents.whole(ChunkEvents.subject(at.event()).orElseThrow()), at);
    }
  }

  /** The chunk at a position of a version; empty if the lab does not know its id. */
  Optional<Chunk> at(TrackedVersion version, int position) {
    return table.chunk(version, position).map(id -> new Chunk(id, version.path(), version.use(id)));
  }

  /**
   * The chunks of these versions, each under the first that has it. Then those of lost and
   * unfinished writes to the path, newest first.
   */
  List<Chunk> of(List<TrackedVersion> versions, String path) {
    Map<ChunkId, Chunk> chunks = new LinkedHashMap<>();
    Set<String> uploads = new HashSet<>();
    for (TrackedVersion version : versions) {
      uploads.addAll(version.commit().getUploadsList());
      for (int position = 0; position < version.commit().getChunks(); position++) {
        at(version, position).ifPresent(chunk -> chunks.putIfAbsent(chunk.id(), chunk));
      }
    }
    for (ChunkId id : Lists.reverse(List.copyOf(events.keySet()))) {
      boolean isOwn = uploads.contains(id.getUpload());
      if (!chunks.containsKey(id) && (isOwn || table.sentTo(id).equals(path))) {
        List<TrackedVersion> users = table.users(id).toList();
        if (users.isEmpty()) {
          chunks.put(id, new Chunk(id, isOwn ? versions.get(0).path() : path, UNUSED));
        } else if (users.get(0).state() == ChunkUse.State.LOST) {
          chunks.put(id, new Chunk(id, users.get(0).path(), users.get(0).use(id)));
        }
      }
    }
    return List.copyOf(chunks.values());
  }

  /** Cites the events about the copies of a chunk, and returns what has become of each. */
  Collection<ChunkCopy> copies(Chunk chunk) {
    Collection<ChunkCopy> copies = ChunkCopy.of(story, chunk.id(), events.get(chunk.id()));
    for (LabEvent at : events.get(chunk.id())) {
      switch (at.event().getKindCase()) {
        case CHUNK_STORED, BYTES_FLIPPED, REPLICA_CORRUPT, CHUNK_TRASHED, CHUNK_DELETED ->
            cite(at, chunk);
        default -> {}
      }
    }
    copies.stream().map(ChunkCopy::event).filter(Objects::nonNull).forEach(at -> cite(at, chunk));
    return copies;
  }

  /** Cites the whole story of a chunk, and returns one line about it. */
  String explain(Chunk chunk) {
    List<LabEvent> all = events.get(chunk.id());
    all.stream()
        .filter(at ->
            at.event().hasChunkSent() || at.event().hasChunkWritten() || at.event().hasChunkLost())
        .forEach(at -> cite(at, chunk));
    story.citeSome(
        Lists.reverse(all).stream()
            .filter(at -> at.event().getChunkRead().getFinished())
            .sorted(Comparator.comparing(at -> ChunkEvents.isPlain(at.event().getChunkRead()))),
        MAX_READS,
        at -> cite(at, chunk));
    List<String> places = copies(chunk).stream().map(FileChunks::place).toList();
    return "chunk %s%s%s%s: %s%s"
        .formatted(
            chunk.position(),
            chunk.use().getState() == ChunkUse.State.UNUSED ? " " : " of ",
            ChunkSentences.use(chunk.use()),
            ChunkSentences.attempt(chunk.id()),
            places.isEmpty() ? "no node has reported it" : String.join(", ", places),
            sharers(chunk));
  }

  /** Names the other files that have the chunk, and cites the commit that first had it. */
  private String sharers(Chunk chunk) {
    List<TrackedVersion> users = table.users(chunk.id()).toList();
    users.stream()
        .limit(1)
        .filter(first -> first.state() != ChunkUse.State.LOST)
        .flatMap(first -> first.changes().stream())
        .filter(entry -> entry.event().hasFileCommitted())
        .forEach(entry -> FileStory.cite(story, entry, 0, ""));
    List<String> others =
        users.stream()
            .filter(user -> user.state() == ChunkUse.State.CURRENT)
            .map(TrackedVersion::path)
            .filter(path ->
                !path.equals(chunk.path()) || chunk.use().getState() != ChunkUse.State.CURRENT)
            .toList();
    if (others.isEmpty()) {
      return "";
    }
    return "; it also belongs to "
        + (others.size() > MAX_SHARERS ? others.size() + " other files" : English.and(others));
  }

  private void cite(LabEvent at, Chunk chunk) {
    Event named = at.event().toBuilder().setPath(chunk.path()).setUse(chunk.use()).build();
    story.cite(at, EventSentence.of(named));
  }

  private static String place(ChunkCopy copy) {
    LabEvent last = copy.event();
    Event event = last == null ? Event.getDefaultInstance() : last.event();
    String fate =
        switch (copy.fate()) {
          case STORED ->
              event.getChunkStored().hasReason()
                  ? ChunkSentences.task(event.getChunkStored().getReason())
                  : event.hasChunkStored() ? "written" : "stored";
          case ALTERED -> "damaged by the lab";
          case DAMAGED -> "damaged";
          case TRASHED -> "in the trash";
          case DELETED -> "deleted";
          case WIPED -> "wiped";
          case MISSING -> "missing";
        };
    return "%s (%s%s%s)"
        .formatted(
            copy.node(),
            copy.fragment() == 0 ? "" : "fragment " + copy.fragment() + ", ",
            fate,
            last == null ? ", by its own list" : ", e" + last.order());
  }
}
