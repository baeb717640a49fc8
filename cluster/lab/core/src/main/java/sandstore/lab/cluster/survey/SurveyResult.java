// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.survey;

import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.cluster.control.NodeCalls;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.StoreContents;
import sandstore.proto.ChunkState;
import sandstore.proto.ContentsPage;
import sandstore.proto.ContentsRequest;
import sandstore.proto.ContentsSurveyed;
import sandstore.proto.SurveyStamp;
import sandstore.proto.SurveyedChunk;
import sandstore.proto.SurveyedCopy;
import sandstore.proto.SurveyedEntry;
import sandstore.proto.SurveyedFile;
import sandstore.wire.NodeId;

/** The answers of all running nodes to one survey. */
final class SurveyResult {
  private static final Logger LOG = LoggerFactory.getLogger(SurveyResult.class);

  /** About 250,000 small files with three copies. A recording must hold them in one message. */
  private static final long MAX_BYTES = 48 << 20;

  private final SurveyStamp.Builder stamp;
  private final Map<String, SurveyedFile> files = new HashMap<>();
  private final Map<String, SurveyedChunk> chunks = new HashMap<>();
  private final Map<String, SurveyedEntry> entries = new HashMap<>();
  private long bytes;
  private boolean needsRepeat;

  /** Asks the nodes. The metadata comes first, because a chunk is stored before a file lists it. */
  SurveyResult(ClusterView view, NodeId source, NodeCalls calls) {
    stamp = SurveyStamp.newBuilder().setAfterOrder(view.order()).setNode(source.name());
    ask(calls, source, true);
    for (NodeId node : view.nodeIds(NodeView::alive)) {
      if (!node.equals(source) && hasMetadata() && bytes <= MAX_BYTES) {
        ask(calls, node, false);
      }
    }
    if (bytes > MAX_BYTES) {
      stamp.setTooLarge(true);
      files.clear();
      chunks.clear();
    }
  }

  boolean hasMetadata() {
    return stamp.getAnsweredCount() > 0;
  }

  /**
   * Whether the result can change without an event: a node did not answer, or a write may be given
   * up.
   */
  boolean needsRepeat() {
    return needsRepeat;
  }

  private void ask(NodeCalls calls, NodeId node, boolean metadata) {
    try {
      var pages =
          calls.observe(node).contents(ContentsRequest.newBuilder().setMetadata(metadata).build());
      while (bytes <= MAX_BYTES && pages.hasNext()) { // otherwise the deadline ends the call
        add(node, pages.next());
      }
      stamp.addAnswered(node.name());
    } catch (StatusRuntimeException e) {
      needsRepeat = true;
      LOG.debug("{} did not list its contents", node, e);
    }
  }

  private void add(NodeId node, ContentsPage page) {
    bytes += page.getSerializedSize();
    stamp.setAppliedIndex(Math.max(stamp.getAppliedIndex(), page.getAppliedIndex()));
    page.getFilesList().forEach(file -> files.put(StoreContents.key(file), file));
    page.getEntriesList()
        .forEach(entry -> entries.put(StoreContents.key(entry.getIndex(), entry.getTerm()), entry));
    for (SurveyedChunk part : page.getChunksList()) {
      chunks.compute(StoreContents.key(part.getId()), (key, known) -> merged(known, part, node));
    }
  }

  /** Sorts the copies, so that the order of the answers is no difference between two surveys. */
  private SurveyedChunk merged(@Nullable SurveyedChunk known, SurveyedChunk part, NodeId node) {
    List<SurveyedCopy> copies = new ArrayList<>(known == null ? List.of() : known.getCopiesList());
    for (SurveyedCopy copy : part.getCopiesList()) {
      needsRepeat |= copy.getCondition() == ChunkState.Condition.WRITING;
      copies.add(copy.toBuilder().setNode(node.name()).build());
    }
    copies.sort(Comparator.comparing(SurveyedCopy::getNode));
    return (known == null ? part : known).toBuilder().clearCopies().addAllCopies(copies).build();
  }

  ContentsSurveyed differencesFrom(StoreContents before) {
    var changes = ContentsSurveyed.newBuilder().setStamp(stamp);
    compare(
        before.files(),
        files,
        changes::addFiles,
        file -> changes.addRemovedFiles(file.toBuilder().clearChunks()));
    compare(
        before.chunks(),
        chunks,
        changes::addChunks,
        chunk -> changes.addRemovedChunks(SurveyedChunk.newBuilder().setId(chunk.getId())));
    compare(before.entries(), entries, changes::addEntries, changes::addRemovedEntries);
    return changes.build();
  }

  private static <T> void compare(
      Map<String, T> before, Map<String, T> now, Consumer<T> changed, Consumer<T> removed) {
    now.forEach((key, item) -> {
      if (!item.equals(before.get(key))) {
        changed.accept(item);
      }
    });
    before.forEach((key, item) -> {
      if (!now.containsKey(key)) {
        removed.accept(item);
      }
    });
  }
}
