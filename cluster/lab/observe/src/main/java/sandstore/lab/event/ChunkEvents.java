// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.event;

import java.util.Optional;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRead;
import sandstore.proto.Event;
import sandstore.proto.ReplicaRequest;
import sandstore.wire.chunk.ChunkKey;

/** Recognizes the events about chunks and files. */
public final class ChunkEvents {
  private ChunkEvents() {}

  /** The chunk or fragment that the event is about; empty for other events. */
  public static Optional<ChunkId> id(Event event) {
    return Optional.ofNullable(
        switch (event.getKindCase()) {
          case CHUNK_SENT -> event.getChunkSent().getId();
          case CHUNK_WRITTEN -> event.getChunkWritten().getId();
          case CHUNK_READ -> event.getChunkRead().getId();
          case CHUNK_STARTED -> event.getChunkStarted().getId();
          case CHUNK_STORED -> event.getChunkStored().getId();
          case CHUNK_VERIFIED -> event.getChunkVerified().getId();
          case CHUNK_TRASHED -> event.getChunkTrashed().getId();
          case CHUNK_DELETED -> event.getChunkDeleted().getId();
          case CHUNK_LOST -> event.getChunkLost().getId();
          case REPLICA_CORRUPT -> event.getReplicaCorrupt().getId();
          case REPLICA_REPAIRED -> event.getReplicaRepaired().getId();
          case REPLICAS_REPLACED -> event.getReplicasReplaced().getId();
          case REPAIR_QUEUED -> event.getRepairQueued().getId();
          case REPAIR_DONE -> event.getRepairDone().getId();

          default -> null;
        });
  }

  /** Like {@link #id}, and also the chunk whose file the lab has damaged. */
  public static Optional<ChunkId> subject(Event event) {
    if (!event.hasBytesFlipped()) {
      return id(event);
    }
    String file = event.getBytesFlipped().getFile();
    return Optional.of(file.substring(file.lastIndexOf('/') + 1))
        .filter(ChunkKey::isName)
        .map(name -> ChunkKey.parse(name).toProto());
  }

  /** The chunk that a fragment is a part of, or the chunk itself. */
  public static ChunkId whole(ChunkId id) {
    return id.getFragment() == 0 ? id : id.toBuilder().clearFragment().build();
  }

  /** The index of the entry that has changed a file; 0 for any other event. */
  public static long fileEntry(Event event) {
    return event.getFileCommitted().getIndex()
        + event.getFileRemoved().getIndex()
        + event.getFileRenamed().getIndex();
  }

  /** Whether the event changes a file, or the state of a chunk. */
  public static boolean changesPlacement(Event event) {
    return event.hasFileCommitted()
        || event.hasFileRemoved()
        || event.hasFileRenamed()
        || (id(event).isPresent()
            && !event.hasChunkVerified()
            && !event.hasChunkRead()
            && !event.hasChunkWritten());
  }

  /** Whether each request of a read was a first choice, and none has failed. */
  public static boolean isPlain(ChunkRead read) {
    return !read.getHedged()
        && read.getRequestsList().stream()
            .allMatch(request ->
                request.getProblem().isEmpty()
                    && request.getReason() != ReplicaRequest.Reason.SILENCE);
  }
}
