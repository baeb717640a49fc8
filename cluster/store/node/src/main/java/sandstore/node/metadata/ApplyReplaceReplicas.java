package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import sandstore.proto.Failure;
import sandstore.proto.MemberEntry;
import sandstore.proto.OperationResult;
import sandstore.proto.ReplaceReplicas;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/**
 * Changes the replicas of a chunk, after a new copy was verified or a node was given up. The file
 * keeps its version, because its bytes are the same. The operation fails if no file has the chunk
 * any more. It never empties the list, even if all copies are damaged.
 */
final class ApplyReplaceReplicas {
  private ApplyReplaceReplicas() {}

  static OperationResult apply(NamespaceDraft draft, ReplaceReplicas request) {
    ChunkName name = ChunkName.of(request.getId());
    PlacedChunk before = draft.chunks.placed(name);
    if (before == null) {
      throw new DefiniteFailure(Failure.Code.NOT_FOUND, "no file refers to chunk " + name);
    }
    if (before.crc32c() != request.getCrc32C()) {
      throw badRequest("chunk " + name + " has another checksum");
    }
    boolean fragment = before.redundancy().isCoded() || request.getId().getFragment() != 0;
    PlacedChunk after =
        before.on(fragment ? moved(before, draft, request) : changed(before, draft, request));
    if (!fragment && after.list().lags(draft.sites) && !before.list().lags(draft.sites)) {
      // The copies in a site that is away stay listed. They are the only ones outside this site.
      after = before.on(changed(before, draft, request.toBuilder().clearRemove().build()));
    }
    draft.chunks = draft.chunks.place(after);
    draft.effects.add(new Namespace.Effect.Placed(request.getId(), after.replicas(), draft.index));
    new SiteRules(draft).replicasChanged(name);
    return Results.DONE;
  }

  /** Lists one fragment on another node. All fragments keep their positions. */
  private static List<NodeId> moved(
      PlacedChunk before, NamespaceDraft draft, ReplaceReplicas request) {
    List<NodeId> nodes = new ArrayList<>(before.replicas());
    int position = request.getId().getFragment() - 1;
    if (!before.redundancy().isCoded()
        || position < 0
        || position >= nodes.size()
        || request.getAddCount() != 1) {
      throw badRequest("a change of a coded chunk names one fragment and its new node");
    }
    NodeId to = PlacedChunk.node(request.getAdd(0));
    requireSameGeneration(to, draft, request);
    NodeId from = nodes.set(position, to);
    boolean expected =
        from.equals(NodeId.NONE)
            || from.equals(to)
            || request.getRemoveList().contains(from.name());
    if (!expected || Collections.frequency(nodes, to) > 1) {
      throw badRequest("the fragments of chunk " + before.name() + " have moved meanwhile");
    }
    return List.copyOf(nodes);
  }

  /** Keeps the order of the old replicas, and adds new ones at the end. */
  private static List<NodeId> changed(
      PlacedChunk before, NamespaceDraft draft, ReplaceReplicas request) {
    List<NodeId> replicas = new ArrayList<>(before.replicas());
    for (String gone : request.getRemoveList()) {
      replicas.remove(PlacedChunk.node(gone));
    }
    for (String added : request.getAddList()) {
      NodeId node = PlacedChunk.node(added);
      requireSameGeneration(node, draft, request);
      if (!replicas.contains(node)) {
        replicas.add(node);
      }
    }
    if (replicas.size() < Math.max(1, request.getAtLeast())
        || replicas.size() > PlacedChunk.MAX_REPLICAS) {
      throw badRequest("chunk " + before.name() + " would be on " + replicas.size() + " nodes");
    }
    return List.copyOf(replicas);
  }

  /** A copy is lost when the generation of the node that made it ends. */
  private static void requireSameGeneration(
      NodeId node, NamespaceDraft draft, ReplaceReplicas request) {
    MemberEntry member = draft.members.of(node).orElse(MemberEntry.getDefaultInstance());
    if (draft.members.removed(node) || member.getSinceIndex() > request.getDecidedIndex()) {
      throw badRequest(node + " is not the member any more that made the copy");
    }
  }
}
