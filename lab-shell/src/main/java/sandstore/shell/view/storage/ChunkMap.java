// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.storage;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import org.pcollections.TreePMap;
import sandstore.lab.event.ChunkEvents;
import sandstore.lab.event.LabEvent;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.StoreContents;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkSent;
import sandstore.proto.ChunkState;
import sandstore.proto.CopyReason;
import sandstore.proto.Event;
import sandstore.proto.FileCommitted;
import sandstore.proto.FileRenamed;
import sandstore.proto.NodeWiped;
import sandstore.proto.RepairDone;
import sandstore.proto.SurveyStamp;
import sandstore.proto.SurveyedChunk;
import sandstore.proto.SurveyedCopy;
import sandstore.proto.SurveyedFile;
import sandstore.wire.member.WriteRule;

/**
 * The files and chunks of the last survey, with the events since then. So a write appears at once,
 * and a recording without surveys still has a picture. Not thread-safe.
 */
final class ChunkMap {
  private static final int MAX_REMEMBERED = 20_000;
  static final String QUEUED = "repair queued";
  static final String REPAIRED = "repaired";

  /** These apply again after the next survey, if that began before them. */
  private final Queue<LabEvent> applied = EvictingQueue.create(MAX_REMEMBERED);

  private final Queue<LabEvent> waiting = EvictingQueue.create(10 * MAX_REMEMBERED);

  /** By chunk: what happened to it last, such as a repair. */
  private final Map<String, String> remarks = new LinkedHashMap<>();

  /** By upload: the path that the client means to commit. */
  private final Map<String, String> uploads = new LinkedHashMap<>();

  private final DivergedFiles diverged = new DivergedFiles();
  private SurveyStamp stamp = SurveyStamp.getDefaultInstance();
  private TreePMap<String, SurveyedFile> files = TreePMap.empty();
  private TreePMap<String, SurveyedChunk> chunks = TreePMap.empty();
  private long index;

  /** The node that first reported the entry at {@link #index}. One entry can remove many files. */
  private String reporter = "";

  private List<Object> nodes = List.of();
  private List<ChunkRow> rows = List.of();

  void add(LabEvent at) {
    if (ChunkEvents.changesPlacement(at.event())
        || at.event().hasEntriesTruncated()
        || at.event().hasNodeWiped()
        || at.event().hasNodeExited()) {
      waiting.add(at);
    }
  }

  /**
   * The rows for the view after the last added event. It returns the same list until something
   * changes.
   */
  List<ChunkRow> rows(ClusterView view) {
    boolean surveyed = !view.contents().stamp().equals(stamp);
    if (surveyed) {
      stamp = view.contents().stamp();
      files = view.contents().files();
      chunks = view.contents().chunks();
      index = stamp.getAppliedIndex();
      reporter = "";
      applied.removeIf(at -> at.order() <= stamp.getAfterOrder());
      applied.forEach(at -> apply(at.event()));
    }
    List<Object> now =
        List.of(
            view.abilities(),
            view.repairState().underWay().isEmpty(),
            view.writeRule().map(WriteRule::wanted),
            view.nodeIds(NodeView::leads));
    if (surveyed || !waiting.isEmpty() || !now.equals(nodes)) {
      for (LabEvent at : Iterables.consumingIterable(waiting)) {
        remember(at.event());
        diverged.add(at.event());
        if (at.order() > stamp.getAfterOrder()) {
          apply(at.event());
          applied.add(at);
        }
      }
      nodes = now;
      rows =
          new ChunkRows(view, remarks, uploads, diverged.byUpload(view)).of(files.values(), chunks);
    }
    return rows;
  }

  private void remember(Event event) {
    RepairDone done = event.getRepairDone();
    switch (event.getKindCase()) {
      case CHUNK_SENT -> {
        ChunkSent sent = event.getChunkSent();
        remember(uploads, sent.getId().getUpload(), sent.getPath());
        if (sent.getCompressed()) {
          remember(remarks, StoreContents.key(sent.getId()), "compressed");
        }
      }
      case FILE_COMMITTED -> event.getFileCommitted().getUploadsList().forEach(uploads::remove);
      case REPLICA_CORRUPT -> remarks.remove(StoreContents.key(event.getReplicaCorrupt().getId()));
      // An earlier repair would look like the answer to this failure.
      case NODE_EXITED -> remarks.values().removeIf(state -> !state.equals(QUEUED));
      case REPAIR_QUEUED ->
          remember(remarks, StoreContents.key(event.getRepairQueued().getId()), QUEUED);
      case REPAIR_DONE ->
          remember(
              remarks,
              StoreContents.key(done.getId()),
              done.getReason().getTask() != CopyReason.Task.REPAIR
                  ? "moved"
                  : done.getRebuilt() == 0
                      ? REPAIRED
                      : "repair read "
                          + ByteSizes.of(done.getBytes())
                          + " for "
                          + ByteSizes.of(done.getRebuilt()));
      default -> {}
    }
  }

  private static void remember(Map<String, String> texts, String key, String text) {
    texts.put(key, text);
    if (texts.size() > MAX_REMEMBERED) {
      texts.remove(texts.keySet().iterator().next());
    }
  }

  private void apply(Event event) {
    long entry = ChunkEvents.fileEntry(event) + event.getReplicasReplaced().getIndex();
    if (entry > index) {
      index = entry;
      reporter = event.getNode();
    } else if (entry > 0 && (entry < index || !event.getNode().equals(reporter))) {
      return; // each node reports each entry
    }
    switch (event.getKindCase()) {
      case FILE_COMMITTED -> commit(event.getFileCommitted());
      case FILE_REMOVED -> take(event.getFileRemoved().getPath());
      case NODE_WIPED -> wipe(event.getNodeWiped());
      case FILE_RENAMED -> rename(event.getFileRenamed());
      default -> ChunkEvents.id(event).ifPresent(id -> change(id, event));
    }
  }

  /** Without this, the copies would return with the node until the next survey. */
  private void wipe(NodeWiped wipe) {
    for (SurveyedChunk chunk : chunks.values()) {
      var copies = chunk.getCopiesList();
      if (!wipe.getKeptChunks()
          && copies.stream().anyMatch(copy -> copy.getNode().equals(wipe.getNode()))) {
        SurveyedChunk.Builder changed = chunk.toBuilder().clearCopies();
        copies.stream()
            .filter(copy -> !copy.getNode().equals(wipe.getNode()))
            .forEach(changed::addCopies);
        if (chunk.getListedCount() == 0) { // no survey has seen this write yet
          copies.forEach(copy -> changed.addListed(copy.getNode()));
        }
        put(changed);
      }
    }
  }

  private SurveyedChunk.Builder chunk(ChunkId id, boolean fromItsWrite) {
    SurveyedChunk known = chunks.get(StoreContents.key(id));
    return known == null
        ? SurveyedChunk.newBuilder().setId(id.toBuilder().clearFragment()).setPartial(!fromItsWrite)
        : known.toBuilder();
  }

  private void put(SurveyedChunk.Builder chunk) {
    chunks = chunks.plus(StoreContents.key(chunk.getId()), chunk.build());
  }

  private void change(ChunkId id, Event event) {
    SurveyedChunk.Builder chunk =
        chunk(id, event.hasChunkSent() || event.hasChunkStarted() || event.hasChunkStored());
    var copy = SurveyedCopy.newBuilder().setNode(event.getNode()).setFragment(id.getFragment());
    switch (event.getKindCase()) {
      case CHUNK_STARTED -> setCopy(chunk, copy.setCondition(ChunkState.Condition.WRITING));
      case CHUNK_STORED, REPLICA_REPAIRED ->
          setCopy(chunk, copy.setCondition(ChunkState.Condition.STORED));
      case REPLICA_CORRUPT -> setCopy(chunk, copy.setCondition(ChunkState.Condition.CORRUPT));
      case CHUNK_TRASHED -> setCopy(chunk, copy.setCondition(ChunkState.Condition.TRASHED));
      case CHUNK_DELETED -> {
        int trashed =
            chunk.getCopiesList().indexOf(copy.setCondition(ChunkState.Condition.TRASHED).build());
        if (trashed >= 0) {
          chunk.removeCopies(trashed);
        }
      }
      case REPLICAS_REPLACED ->
          chunk.clearListed().addAllListed(event.getReplicasReplaced().getReplicasList());
      default -> {}
    }
    put(chunk);
  }

  private static void setCopy(SurveyedChunk.Builder chunk, SurveyedCopy.Builder copy) {
    var others =
        chunk.getCopiesList().stream()
            .filter(old ->
                !old.getNode().equals(copy.getNode()) || old.getFragment() != copy.getFragment())
            .toList();
    chunk.clearCopies().addAllCopies(others).addCopies(copy);
  }

  /**
   * The event names only the uploads. At each position, the last upload and its last attempt count.
   */
  private void commit(FileCommitted event) {
    Map<Integer, ChunkId> byPosition = new TreeMap<>();
    for (int i = 0; i < event.getUploadsCount(); i++) {
      String upload = event.getUploads(i);
      int shift = i < event.getShiftsCount() ? event.getShifts(i) : 0;
      chunks
          .subMap(upload + '-', upload + (char) ('-' + 1))
          .values()
          .forEach(chunk -> byPosition.put(chunk.getId().getIndex() + shift, chunk.getId()));
    }
    var file = SurveyedFile.newBuilder().setPath(event.getPath()).setIndex(event.getIndex());
    for (int position = 0;
        position < event.getChunks() && event.getUploadsCount() > 0;
        position++) {
      ChunkId id =
          byPosition.getOrDefault(
              position,
              ChunkId.newBuilder().setUpload(event.getUploads(0)).setIndex(position).build());
      SurveyedChunk.Builder chunk = chunk(id, false);
      if (chunk.getCopiesList().stream().anyMatch(copy -> copy.getFragment() > 0)) {
        chunk.setData(event.getPolicy().getData()).setParity(event.getPolicy().getParity());
      }
      put(chunk);
      file.addChunks(id);
    }
    files =
        file.getChunksCount() == 0
            ? files.minus(event.getPath())
            : files.plus(event.getPath(), file.build());
  }

  /** Removes and returns a file, or all files of a folder. */
  private List<SurveyedFile> take(String path) {
    List<SurveyedFile> taken = new ArrayList<>(files.subMap(path, true, path, true).values());
    taken.addAll(files.subMap(path + '/', path + (char) ('/' + 1)).values());
    files = files.minusAll(Lists.transform(taken, SurveyedFile::getPath));
    return taken;
  }

  private void rename(FileRenamed event) {
    for (SurveyedFile file : take(event.getFrom())) {
      String path = event.getTo() + file.getPath().substring(event.getFrom().length());
      files = files.plus(path, file.toBuilder().setPath(path).build());
    }
  }
}
