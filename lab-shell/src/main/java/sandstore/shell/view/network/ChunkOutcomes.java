// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.network;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.ClientWrites;
import sandstore.lab.view.StoreContents;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkSent;
import sandstore.proto.Event;

/** What became of the chunks that the client sent, according to the events of the last seconds. */
final class ChunkOutcomes {
  private final SetMultimap<String, String> storedOn = HashMultimap.create();
  private final Set<String> sent = new HashSet<>();

  /** By path: the order of the event that ended the latest write. */
  private final Map<String, Long> ends = new HashMap<>();

  ChunkOutcomes(List<LabEvent> events) {
    for (LabEvent at : events) {
      Event event = at.event();
      switch (event.getKindCase()) {
        case CHUNK_SENT -> sent.add(StoreContents.key(event.getChunkSent().getId()));
        case CHUNK_STORED ->
            storedOn.put(StoreContents.key(event.getChunkStored().getId()), event.getNode());
        case OPERATION_OK ->
            end(event.getOperationOk().getKind(), event.getOperationOk().getPath(), at);
        case OPERATION_FAILED ->
            end(event.getOperationFailed().getKind(), event.getOperationFailed().getPath(), at);
        case OPERATION_UNKNOWN ->
            end(event.getOperationUnknown().getKind(), event.getOperationUnknown().getPath(), at);
        default -> {}
      }
    }
  }

  private void end(String kind, String path, LabEvent at) {
    if (ClientWrites.isWrite(kind)) {
      ends.put(path, at.order());
    }
  }

  /**
   * The word at a node's arrowhead. Nodes report no refusal, so the word is open until the client
   * retries or finishes.
   */
  String word(LabEvent sending, String node) {
    ChunkSent chunk = sending.event().getChunkSent();
    ChunkId id = chunk.getId();
    if (storedOn.containsEntry(StoreContents.key(id), node)) {
      return MessageRow.STORED;
    }
    boolean retried =
        sent.contains(StoreContents.key(id.toBuilder().setAttempt(id.getAttempt() + 1).build()));
    return retried || ends.getOrDefault(chunk.getPath(), 0L) > sending.order()
        ? MessageRow.FAILED
        : "…";
  }
}
