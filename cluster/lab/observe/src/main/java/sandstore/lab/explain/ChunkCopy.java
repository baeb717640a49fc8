// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.ChunkEvents;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.StoreContents;
import sandstore.proto.ChunkId;
import sandstore.proto.Event;
import sandstore.proto.SurveyedChunk;
import sandstore.proto.SurveyedCopy;

/**
 * What has become of one node's copy or fragment of a chunk.
 *
 * @param event the last one about it; null if a survey has found another state than the events
 */
record ChunkCopy(String node, int fragment, Fate fate, @Nullable LabEvent event) {
  enum Fate {
    STORED,
    /** The lab has changed its file, and the node has not noticed that. */
    ALTERED,
    DAMAGED,
    TRASHED,
    DELETED,
    WIPED,
    /** Its node no longer lists it. */
    MISSING
  }

  /**
   * The copies of a whole chunk, by their nodes.
   *
   * @param events about the chunk and its fragments, oldest first
   */
  static Collection<ChunkCopy> of(EventStory story, ChunkId chunk, List<LabEvent> events) {
    Map<String, ChunkCopy> copies = new TreeMap<>();
    events.forEach(at -> follow(copies, at));
    copies.replaceAll((key, copy) ->
        copy.event == null
            ? copy
            : story.wipeAfter(copy.node, copy.event).map(copy::wiped).orElse(copy));
    compareWithSurvey(copies, chunk, story.view().contents());
    return copies.values();
  }

  private static void follow(Map<String, ChunkCopy> copies, LabEvent at) {
    Event e = at.event();
    String node = e.hasBytesFlipped() ? e.getBytesFlipped().getNode() : e.getNode();
    int fragment = ChunkEvents.subject(e).orElseThrow().getFragment();
    ChunkCopy known = copies.get(key(node, fragment));
    Fate before = known == null ? Fate.MISSING : known.fate;
    Fate fate =
        switch (e.getKindCase()) {
          case CHUNK_STORED -> Fate.STORED;
          case REPLICA_REPAIRED -> before == Fate.STORED ? null : Fate.STORED;
          case BYTES_FLIPPED -> known != null && known.isRestoredBy(e) ? Fate.STORED : Fate.ALTERED;
          case REPLICA_CORRUPT -> Fate.DAMAGED;
          case CHUNK_TRASHED -> Fate.TRASHED;
          // The node may have a new copy when it empties its trash.
          case CHUNK_DELETED ->
              before == Fate.STORED || before == Fate.ALTERED ? null : Fate.DELETED;
          default -> null;
        };
    if (fate != null) {
      copies.put(key(node, fragment), new ChunkCopy(node, fragment, fate, at));
    }
  }

  /** Flipping the same bytes a second time restores them. */
  private boolean isRestoredBy(Event flip) {
    return fate == Fate.ALTERED
        && event != null
        && !flip.getBytesFlipped().getGone()
        && event.event().getBytesFlipped().equals(flip.getBytesFlipped());
  }

  private ChunkCopy wiped(LabEvent wipe) {
    return fate == Fate.DELETED ? this : new ChunkCopy(node, fragment, Fate.WIPED, wipe);
  }

  /** A power loss takes copies away without an event, and a copy can be older than all events. */
  private static void compareWithSurvey(
      Map<String, ChunkCopy> copies, ChunkId chunk, StoreContents survey) {
    Map<String, ChunkCopy> listed = new TreeMap<>();
    for (SurveyedCopy copy :
        survey
            .chunks()
            .getOrDefault(StoreContents.key(chunk), SurveyedChunk.getDefaultInstance())
            .getCopiesList()) {
      Fate fate =
          switch (copy.getCondition()) {
            case STORED -> Fate.STORED;
            case CORRUPT -> Fate.DAMAGED;
            case TRASHED -> Fate.TRASHED;
            case WRITING, MISSING, UNRECOGNIZED -> Fate.MISSING;
          };
      listed.put(
          key(copy.getNode(), copy.getFragment()),
          new ChunkCopy(copy.getNode(), copy.getFragment(), fate, null));
    }
    listed.forEach(copies::putIfAbsent);
    copies.replaceAll((key, copy) -> {
      ChunkCopy found =
          listed.getOrDefault(key, new ChunkCopy(copy.node, copy.fragment, Fate.MISSING, null));
      boolean isNewer =
          copy.event != null
              && copy.event.order() <= survey.stamp().getAfterOrder()
              && survey.stamp().getAnsweredList().contains(copy.node)
              && !survey.stamp().getTooLarge();
      return isNewer && copy.isOnDisk() != found.isOnDisk() ? found : copy;
    });
  }

  private boolean isOnDisk() {
    return fate == Fate.STORED || fate == Fate.ALTERED;
  }

  private static String key(String node, int fragment) {
    return node + " " + fragment;
  }
}
