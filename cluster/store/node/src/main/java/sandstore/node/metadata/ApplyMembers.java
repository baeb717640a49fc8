package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;

import sandstore.proto.AdmitNode;
import sandstore.proto.Claim;
import sandstore.proto.Failure;
import sandstore.proto.MemberEntry;
import sandstore.proto.OperationResult;
import sandstore.proto.RegisterNode;
import sandstore.proto.Registration;
import sandstore.proto.RetireNode;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/**
 * The operations on the member table. They are idempotent, so they need no session.
 *
 * <p>When a generation of a node begins or ends, the node is removed from the replicas of all
 * chunks. That takes time proportional to the number of chunks, but it is as rare as replacing a
 * disk.
 */
final class ApplyMembers {
  private ApplyMembers() {}

  static OperationResult register(NamespaceDraft draft, RegisterNode registrations) {
    for (Registration r : registrations.getRegistrationsList()) {
      registerOne(draft, PlacedChunk.node(r.getNode()), r);
    }
    return Results.DONE;
  }

  private static void registerOne(NamespaceDraft draft, NodeId node, Registration r) {
    Claim claim = r.getClaim();
    long generation = draft.members.generation(node);
    boolean founder = generation == 0 && claim.getGeneration() == 1;
    if ((!founder && claim.getGeneration() != generation)
        || draft.members.rejectionReason(node, claim) != null) {
      return;
    }
    MemberEntry before = entry(draft, node);
    draft.members =
        draft.members.with(
            before.toBuilder()
                .setZone(r.getZone())
                .setGeneration(claim.getGeneration())
                .setState(MemberEntry.State.ACTIVE)
                .setIncarnation(claim.getIncarnation())
                .setProcess(claim.getProcess())
                .setDurableIndex(Math.max(before.getDurableIndex(), r.getDurableIndex()))
                .setMetaVersion(Math.max(before.getMetaVersion(), r.getMetaVersion()))
                .build());
    if (before.getProcess() != claim.getProcess()) {
      draft.effects.add(
          new Namespace.Effect.Registered(
              node, claim.getGeneration(), claim.getIncarnation(), draft.index));
    }
  }

  /** The node's entry. A founding node that never registered is in generation 1. */
  private static MemberEntry entry(NamespaceDraft draft, NodeId node) {
    var founder = MemberEntry.newBuilder().setNode(node.name()).setGeneration(1);
    return draft.members.of(node).orElseGet(founder::build);
  }

  /** Begins the node's next generation. Any other generation is a BAD_REQUEST. */
  static OperationResult admit(NamespaceDraft draft, AdmitNode admission) {
    NodeId node = PlacedChunk.node(admission.getNode());
    long last = draft.members.generation(node);
    if (admission.getGeneration() == last && !draft.members.removed(node)) {
      return Results.DONE; // a retry
    }
    boolean unregistered = last == 0 && admission.getGeneration() == 2; // a founding node
    if (admission.getGeneration() != last + 1 && !unregistered) {
      throw badRequest(node + " has come to generation " + last + "; the next is " + (last + 1));
    }
    var entry = MemberEntry.newBuilder().setNode(node.name()).setZone(admission.getZone());
    entry.setGeneration(admission.getGeneration()).setSinceIndex(draft.index);
    draft.members = draft.members.with(entry.setState(MemberEntry.State.JOINING).build());
    long forgotten = forget(draft, node);
    draft.effects.add(
        new Namespace.Effect.Admitted(
            node, admission.getGeneration(), admission.getZone(), forgotten, draft.index));
    return Results.DONE;
  }

  /** Ends a generation of the node. An unknown generation is NOT_FOUND. */
  static OperationResult retire(NamespaceDraft draft, RetireNode retirement) {
    NodeId node = PlacedChunk.node(retirement.getNode());
    long generation = retirement.getGeneration();
    boolean unregistered = draft.members.generation(node) == 0 && generation == 1;
    MemberEntry entry = entry(draft, node);
    if (!unregistered && draft.members.generation(node) < generation) {
      throw new DefiniteFailure(
          Failure.Code.NOT_FOUND, "there is no generation " + generation + " of " + node);
    }
    if (entry.getGeneration() > generation || draft.members.removed(node)) {
      return Results.DONE; // already retired
    }
    draft.members =
        draft.members.with(entry.toBuilder().setState(MemberEntry.State.REMOVED).build());
    long forgotten = forget(draft, node);
    draft.effects.add(new Namespace.Effect.Retired(node, generation, forgotten, draft.index));
    return Results.DONE;
  }

  /** Removes the node from the replicas of all chunks, and returns how many it had. */
  private static long forget(NamespaceDraft draft, NodeId node) {
    long places = draft.chunks.owned().replicaCounts().chunksOn(node);
    if (draft.chunks.draining().contains(node)) {
      draft.effects.add(new Namespace.Effect.Draining(node, false, draft.index));
    }
    draft.chunks = draft.chunks.forget(node);
    return places;
  }
}
