package sandstore.lab.explain;

import com.google.auto.service.AutoService;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import sandstore.lab.event.ChunkEvents;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.ChunkSentences;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.ChunkId;
import sandstore.proto.Event;
import sandstore.proto.Event.KindCase;
import sandstore.proto.FileCommitted;
import sandstore.proto.FileRenamed;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.text.English;

/**
 * Gives the story of one file: its entries, and how each copy of its chunks came to its node, or
 * left it.
 */
@AutoService(Question.class)
public final class FileQuestion extends Question {
  private static final String USAGE = "like this: why /big, or for one chunk: why /big 9";
  private static final int MAX_CHUNKS = 4;
  private static final int MAX_ATTEMPTS_OF_ONE_CHUNK = 100;
  private static final int MAX_CHANGES = 12;
  private static final int MAX_READS = 3;

  public FileQuestion() {
    super("file", "/a");
  }

  @Override
  public Explanation answer(List<String> words, EventTimeline timeline) {
    if (words.isEmpty()
        || words.size() > 2
        || !words.get(0).startsWith("/")
        || (words.size() == 2 && !words.get(1).matches("[0-9]{1,6}"))) {
      throw new UsageException("name the whole path of one file", USAGE);
    }
    String path = words.get(0);
    EventStory story = new EventStory(timeline);
    FileHistory history = FileHistory.of(story, path);
    List<List<LabEvent>> chunks =
        chunks(story, history, words.size() == 2 ? Integer.parseInt(words.get(1)) : -1);
    if (chunks.isEmpty() && history.commits().isEmpty()) {
      throw new UsageException(
          (story.hasDropped(KindCase.FILE_COMMITTED)
                  ? "the lab has dropped its older events, and has no write of "
                  : "the lab saw no write of a file ")
              + Style.sanitize(path),
          "chunks FILE shows where the chunks of a file are now");
    }
    story.citeSome(Lists.reverse(history.changes()).stream(), MAX_CHANGES);
    int shown = Math.min(chunks.size(), words.size() == 2 ? MAX_ATTEMPTS_OF_ONE_CHUNK : MAX_CHUNKS);
    List<String> details = new ArrayList<>();
    for (List<LabEvent> chunk : chunks.subList(0, shown)) {
      details.add(name(id(chunk.get(0)), history) + ": " + places(story, chunk));
      cite(story, chunk);
    }
    if (shown < chunks.size()) {
      details.add(
          "%s; \"why %s NUMBER\" shows one"
              .formatted(English.count(chunks.size() - shown, "more chunk"), Style.sanitize(path)));
    } else if (chunks.isEmpty() && words.size() == 2) {
      details.add("the lab has no event about its chunk " + words.get(1));
    }
    if (story.hasDropped(KindCase.CHUNK_STORED, KindCase.CHUNK_TRASHED)) {
      details.add(
          "the lab has dropped older events, so copies may be missing here; \"chunks\" shows all");
    }
    return story.answer(Style.sanitize(path + " " + state(history, path))).withDetails(details);
  }

  private static String state(FileHistory history, String path) {
    if (history.commits().isEmpty()) {
      return "was not committed, as far as the lab saw; its chunks belong to no file";
    }
    Event last = history.changes().get(history.changes().size() - 1).event();
    String entry = " by entry " + FileHistory.index(last);
    FileRenamed rename = last.getFileRenamed();
    if (last.hasFileRemoved()) {
      return "was removed" + entry;
    }
    if (FileHistory.contains(rename.getFrom(), path)) {
      return "was renamed to " + rename.getTo() + path.substring(rename.getFrom().length()) + entry;
    }
    FileCommitted file = last.getFileCommitted();
    return last.hasFileRenamed()
        ? "got its name" + entry + "; a rename moves no chunk"
        : "has %s in %s; version %s was committed%s"
            .formatted(
                ByteSizes.of(file.getLength()),
                English.count(file.getChunks(), "chunk"),
                file.getVersion(),
                entry);
  }

  /**
   * The events of each chunk. The chunks of the newest upload come first.
   *
   * @param position of the only chunk that is wanted; -1 for all
   */
  private static List<List<LabEvent>> chunks(EventStory story, FileHistory history, int position) {
    Set<String> uploads = new LinkedHashSet<>();
    List<FileCommitted> commits = history.commits();
    Lists.reverse(commits).forEach(commit -> uploads.addAll(commit.getUploadsList()));
    story
        .all(e -> history.names().contains(e.getChunkSent().getPath()))
        .forEach(sent -> uploads.add(id(sent).getUpload()));
    Map<String, Map<ChunkKey, List<LabEvent>>> byUpload = new LinkedHashMap<>();
    uploads.forEach(upload -> byUpload.put(upload, new TreeMap<>()));
    for (LabEvent at :
        story.all(
            e -> ChunkEvents.id(e).filter(id -> uploads.contains(id.getUpload())).isPresent())) {
      if (position < 0 || position(id(at), commits) == position) {
        Objects.requireNonNull(byUpload.get(id(at).getUpload()))
            .computeIfAbsent(ChunkKey.of(id(at)).whole(), key -> new ArrayList<>())
            .add(at);
      }
    }
    return byUpload.values().stream().flatMap(chunks -> chunks.values().stream()).toList();
  }

  /** In a file that was joined from parts, the index of a chunk is not its position. */
  private static int position(ChunkId id, List<FileCommitted> commits) {
    for (FileCommitted commit : Lists.reverse(commits)) {
      int upload = commit.getUploadsList().indexOf(id.getUpload());
      if (upload >= 0 && upload < commit.getShiftsCount()) {
        return id.getIndex() + commit.getShifts(upload);
      }
    }
    return id.getIndex();
  }

  private static String name(ChunkId id, FileHistory history) {
    List<FileCommitted> commits = history.commits();
    String owner =
        Lists.reverse(commits).stream()
            .filter(commit -> commit.getUploadsList().contains(id.getUpload()))
            .findFirst()
            .map(
                commit ->
                    commit.equals(Iterables.getLast(commits))
                        ? ""
                        : " of entry " + commit.getIndex())
            .orElse(" of a write without a commit");
    return "chunk "
        + position(id, commits)
        + owner
        + (id.getAttempt() == 0 ? "" : ", attempt " + id.getAttempt());
  }

  /** Each node that has the chunk or had it, with the last event about its copy. */
  private static String places(EventStory story, List<LabEvent> chunk) {
    Map<List<Object>, String> copies = new LinkedHashMap<>();
    for (LabEvent at : chunk) {
      Event e = at.event();
      String fate =
          switch (e.getKindCase()) {
            case CHUNK_STORED ->
                e.getChunkStored().hasReason()
                    ? ChunkSentences.task(e.getChunkStored().getReason())
                    : "written";
            case REPLICA_CORRUPT -> "damaged";
            case CHUNK_TRASHED -> "in the trash";
            case CHUNK_DELETED -> "deleted";
            default -> "";
          };
      if (!fate.isEmpty()) {
        Optional<LabEvent> wipe = story.wipeAfter(at);
        wipe.ifPresent(story::cite);
        int fragment = id(at).getFragment();
        copies.put(
            List.of(e.getNode(), fragment),
            "%s (%s%s, e%s)"
                .formatted(
                    e.getNode(),
                    fragment == 0 ? "" : "fragment " + fragment + ", ",
                    wipe.isPresent() ? "wiped" : fate,
                    wipe.orElse(at).order()));
      }
    }
    return copies.isEmpty() ? "no node has reported it" : String.join(", ", copies.values());
  }

  /** Leaves out the events that only announce or repeat another one. */
  private static void cite(EventStory story, List<LabEvent> chunk) {
    chunk.stream()
        .filter(
            at ->
                switch (at.event().getKindCase()) {
                  case CHUNK_SENT,
                      CHUNK_WRITTEN,
                      CHUNK_STORED,
                      REPLICA_CORRUPT,
                      CHUNK_LOST,
                      CHUNK_TRASHED,
                      CHUNK_DELETED ->
                      true;
                  default -> false;
                })
        .forEach(story::cite);
    story.citeSome(
        Lists.reverse(chunk).stream()
            .filter(at -> at.event().getChunkRead().getFinished())
            .sorted(Comparator.comparing(at -> ChunkEvents.isPlain(at.event().getChunkRead()))),
        MAX_READS);
  }

  private static ChunkId id(LabEvent at) {
    return ChunkEvents.id(at.event()).orElseThrow();
  }
}
