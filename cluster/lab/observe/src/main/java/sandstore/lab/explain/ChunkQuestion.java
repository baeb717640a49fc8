package sandstore.lab.explain;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.ChunkId;
import sandstore.proto.Event;
import sandstore.proto.Event.KindCase;
import sandstore.proto.FileCommitted;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.member.NodeAbility;
import sandstore.wire.member.NodeCondition;

/** Explains where the copies of a chunk are, and why some are missing. */
@AutoService(Question.class)
public final class ChunkQuestion extends Question {
  private static final Pattern NUMBER = Pattern.compile("c?([0-9]{1,6})");
  private static final String USAGE =
      "like this: why chunk c9 missing, or why chunk /big 9 missing";

  public ChunkQuestion() {
    super("chunk", "chunk c9 missing");
  }

  @Override
  public boolean asksAboutWait() {
    return true;
  }

  @Override
  public Explanation answer(List<String> words, EventTimeline timeline) {
    List<String> left = new ArrayList<>(words);
    left.remove("missing");
    if (left.isEmpty() || left.size() > 2) {
      throw new UsageException("which chunk?", USAGE);
    }
    String word = left.get(left.size() - 1);
    Matcher number = NUMBER.matcher(word);
    if (!number.matches()) {
      throw new UsageException("\"" + Style.sanitize(word) + "\" is not a chunk number", USAGE);
    }
    int index = Integer.parseInt(number.group(1));
    EventStory story = new EventStory(timeline);
    LabEvent file = file(story, left.size() == 2 ? left.get(0) : "", index);
    return about(story, file, index);
  }

  /** The newest commit of the file. Without a path: of any file that has such a chunk. */
  private static LabEvent file(EventStory story, String path, int index) {
    Predicate<FileCommitted> meant =
        f -> path.isEmpty() ? f.getChunks() > index : f.getPath().equals(path);
    var file = story.newest(e -> e.hasFileCommitted() && meant.test(e.getFileCommitted()));
    if (file.isEmpty()) {
      String what = path.isEmpty() ? "a file with a chunk " + index : Style.sanitize(path);
      if (story.hasDropped(KindCase.FILE_COMMITTED)) {
        throw new UsageException(
            "the lab has dropped its older events, and no later one is a commit of " + what,
            "chunks FILE shows where the chunks are now");
      }
      throw new UsageException("the lab saw no commit of " + what, USAGE);
    }
    long chunks = file.get().event().getFileCommitted().getChunks();
    if (chunks <= index) {
      throw new UsageException(
          Style.sanitize(path) + " has no chunk " + index,
          chunks == 0 ? "it is empty" : "its chunks are 0 to " + (chunks - 1));
    }
    return file.get();
  }

  private static Explanation about(EventStory story, LabEvent file, int index) {
    FileCommitted committed = file.event().getFileCommitted();
    story.cite(file);

    Map<NodeId, LabEvent> latest = new TreeMap<>();
    for (LabEvent e : story.all(e -> isOf(id(e), committed, index))) {
      latest.put(new NodeId(e.event().getNode()), e);
      story.cite(e);
    }
    List<String> intact = new ArrayList<>();
    List<String> gone = new ArrayList<>();
    Redundancy code = StoragePolicy.of(committed.getPolicy()).redundancy();
    Set<Integer> fragments = new HashSet<>();
    latest.forEach(
        (node, event) -> {
          Optional<LabEvent> wipe = story.wipeAfter(event);
          wipe.ifPresent(story::cite);
          String lost = wipe.isPresent() ? "'s copy was wiped" : lost(event.event());
          String trouble = lost.isEmpty() ? whyUnreadable(story, node) : "";
          if (lost.isEmpty() && trouble.isEmpty()) {
            int fragment = id(event.event()).getFragment();
            fragments.add(fragment);
            intact.add(node.name() + (fragment == 0 ? "" : " (" + code.label(fragment) + ")"));
            story.view().abilities(node).whyNot(NodeAbility.COUNT_AS_COPY).stream()
                .findFirst()
                .ifPresent(
                    cause ->
                        gone.add(
                            "%s, so its %s does not count as healthy"
                                .formatted(
                                    cause.describe(List.of(node)),
                                    fragment == 0 ? "copy" : "fragment")));
          } else {
            int fragment = id(event.event()).getFragment();
            String part = fragment == 0 ? "copy" : "fragment " + code.label(fragment);
            gone.add(
                node
                    + (lost.isEmpty()
                        ? ", which has " + (fragment == 0 ? "it" : part) + ", " + trouble
                        : lost.replaceFirst("copy", part)));
          }
        });
    String what = "chunk " + index + " of " + committed.getPath();
    if (mayLackCopies(story, file, index)) {
      return story.answer(
          what
              + ": the lab has dropped events that say where it was stored; chunks "
              + committed.getPath()
              + " shows where it is now");
    }
    if (latest.isEmpty()) {
      return story.answer(what + ": the lab did not see where it was stored");
    }
    if (latest.values().stream().anyMatch(e -> id(e.event()).getFragment() != 0)) {
      gone.add(
          0,
          "%s %s: it needs %s of its %s fragments, and %s"
              .formatted(
                  what,
                  fragments.size() < code.data() ? "is unavailable" : "can be read",
                  code.data(),
                  code.nodes(0),
                  intact.isEmpty()
                      ? "none is reachable"
                      : "has " + fragments.size() + ", on " + String.join(", ", intact)));
      return story.answer(String.join("; ", gone));
    }
    String there =
        intact.isEmpty() ? what + " is unavailable" : what + " is on " + String.join(", ", intact);
    String missing = gone.isEmpty() ? ", and no copy is missing" : "; " + String.join("; ", gone);
    return story.answer(there + missing);
  }

  /** A clause without its subject, such as {@code is paused}; empty if the node serves chunks. */
  private static String whyUnreadable(EventStory story, NodeId node) {
    List<NodeCondition> causes = story.view().abilities(node).whyNot(NodeAbility.SERVE_CHUNKS);
    if (causes.isEmpty()) {
      return "";
    }
    String cited = story.whyUnreachable(node, NodeId.CLIENT);
    return cited.isEmpty() ? "serves no chunks (" + causes.get(0).label() + ")" : cited;
  }

  /** Whether the lab has dropped reports on copies since the upload of this chunk began. */
  private static boolean mayLackCopies(EventStory story, LabEvent file, int index) {
    FileCommitted committed = file.event().getFileCommitted();
    long began =
        story
            .all(e -> e.hasChunkStarted() && isOf(e.getChunkStarted().getId(), committed, index))
            .stream()
            .mapToLong(LabEvent::order)
            .filter(order -> order < file.order())
            .min()
            .orElse(0);
    return story.hasDroppedAfter(
        began,
        KindCase.CHUNK_STORED,
        KindCase.REPLICA_CORRUPT,
        KindCase.REPLICA_REPAIRED,
        KindCase.CHUNK_TRASHED);
  }

  private static boolean isOf(ChunkId id, FileCommitted file, int position) {
    int upload = file.getUploadsList().indexOf(id.getUpload());
    return upload >= 0
        && id.getIndex() + (file.getShiftsCount() > upload ? file.getShifts(upload) : 0)
            == position;
  }

  /** The chunk of an event in which a node reports on its own copy. */
  private static ChunkId id(Event e) {
    return switch (e.getKindCase()) {
      case CHUNK_STORED -> e.getChunkStored().getId();
      case REPLICA_CORRUPT -> e.getReplicaCorrupt().getId();
      case REPLICA_REPAIRED -> e.getReplicaRepaired().getId();
      case CHUNK_TRASHED -> e.getChunkTrashed().getId();
      default -> ChunkId.getDefaultInstance();
    };
  }

  /** Why the copy is unusable after this event; empty if it is intact. */
  private static String lost(Event e) {
    return switch (e.getKindCase()) {
      case REPLICA_CORRUPT -> "'s copy is damaged: " + e.getReplicaCorrupt().getReason();
      case CHUNK_TRASHED -> " put its copy into the trash: " + e.getChunkTrashed().getReason();
      default -> "";
    };
  }
}
