package sandstore.node.metadata;

import sandstore.proto.OperationResult;
import sandstore.proto.SetDraining;
import sandstore.wire.NodeId;

/** Starts or stops draining a node. */
final class ApplySetDraining {
  private ApplySetDraining() {}

  static OperationResult apply(NamespaceDraft draft, SetDraining request) {
    NodeId node = PlacedChunk.node(request.getNode());
    draft.chunks = draft.chunks.draining(node, request.getOn());
    draft.effects.add(new Namespace.Effect.Draining(node, request.getOn(), draft.index));
    return Results.DONE;
  }
}
