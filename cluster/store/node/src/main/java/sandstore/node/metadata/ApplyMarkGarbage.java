package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;

import java.util.ArrayList;
import java.util.List;
import sandstore.proto.ChunkId;
import sandstore.proto.MarkGarbage;
import sandstore.proto.OperationResult;

/**
 * Marks orphan chunks as garbage, so that no later commit can name them. It skips a chunk that a
 * file refers to, because that commit came first. It reports an already marked chunk again, for a
 * node that missed the mark.
 */
final class ApplyMarkGarbage {
  static final int MAX_IDS = 65_536;

  private ApplyMarkGarbage() {}

  static OperationResult apply(NamespaceDraft draft, MarkGarbage request) {
    if (request.getIdsCount() > MAX_IDS) {
      throw badRequest("at most " + MAX_IDS + " chunks are marked at a time");
    }
    List<ChunkName> orphans = new ArrayList<>();
    for (ChunkId id : request.getIdsList()) {
      ChunkName name = ChunkName.of(id);
      if (!draft.chunks.isReferenced(name)) {
        draft.chunks = draft.chunks.mark(name);
        orphans.add(name);
      }
    }
    draft.reportGarbage(orphans, 0);
    return Results.DONE;
  }
}
