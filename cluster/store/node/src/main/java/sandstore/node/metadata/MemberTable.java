package sandstore.node.metadata;

import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import sandstore.proto.Claim;
import sandstore.proto.MemberEntry;
import sandstore.proto.Operation;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/**
 * The members of the cluster, with the generation of each and what it is known to have stored. The
 * cluster uses it to detect a node that has lost state. A founding node enters at its first
 * registration, and any other node at its admission. A removed node stays in the table, so its
 * generation is not reused.
 *
 * <p>Immutable. {@code hash} is the sum of the hashes of the entries.
 */
public record MemberTable(TreePMap<NodeId, MemberEntry> entries, long hash) {
  public static final MemberTable EMPTY = new MemberTable(TreePMap.empty(), 0);

  public Collection<MemberEntry> all() {
    return entries.values();
  }

  public Optional<MemberEntry> of(NodeId node) {
    return Optional.ofNullable(entries.get(node));
  }

  /** The node's generation; 0 if it is not in the table. */
  public long generation(NodeId node) {
    MemberEntry entry = entries.get(node);
    return entry == null ? 0 : entry.getGeneration();
  }

  /** Whether the node was removed; false if it is not in the table. */
  public boolean removed(NodeId node) {
    MemberEntry entry = entries.get(node);
    return entry != null && entry.getState() == MemberEntry.State.REMOVED;
  }

  MemberTable with(MemberEntry entry) {
    NodeId node = new NodeId(entry.getNode());
    MemberEntry before = entries.get(node);
    long gone = before == null ? 0 : StateHash.member(before);
    return new MemberTable(entries.plus(node, entry), hash - gone + StateHash.member(entry));
  }

  MemberTable recomputed() {
    return new MemberTable(entries, entries.values().stream().mapToLong(StateHash::member).sum());
  }

  /** Applies an operation on members. Any other or failing operation changes nothing. */
  public MemberTable after(Operation operation, long index) {
    NamespaceDraft draft =
        new NamespaceDraft(
            FolderTree.EMPTY, VersionTable.EMPTY, ChunkRecords.EMPTY, this, 0, index, 0, false);
    try {
      switch (operation.getKindCase()) {
        case REGISTER_NODE -> ApplyMembers.register(draft, operation.getRegisterNode());
        case ADMIT_NODE -> ApplyMembers.admit(draft, operation.getAdmitNode());
        case RETIRE_NODE -> ApplyMembers.retire(draft, operation.getRetireNode());
        default -> {
          return this;
        }
      }
    } catch (DefiniteFailure refused) {
      return this;
    }
    return draft.members;
  }

  /**
   * Says why a process must not take part: its generation has ended, or it has less state than this
   * generation is known to have stored. An old copy of a data folder shows in the incarnation, if
   * the node was started since the copy. Otherwise it shows in the log index or in the version of
   * term and vote, if those were registered since.
   *
   * @return null when there is no objection
   */
  public @Nullable String rejectionReason(NodeId node, Claim claim) {
    MemberEntry known = entries.get(node);
    if (known == null || claim.getGeneration() > known.getGeneration()) {
      return null;
    }
    if (claim.getGeneration() < known.getGeneration()) {
      return "%s is in generation %s now, but this folder is from generation %s"
          .formatted(node, known.getGeneration(), claim.getGeneration());
    }
    if (known.getState() == MemberEntry.State.REMOVED) {
      return node + ", generation " + known.getGeneration() + ", was removed from the cluster";
    }
    return claim.getProcess() == known.getProcess() ? null : lostState(claim, known);
  }

  /** Whether this generation of the node was removed or replaced. */
  public boolean hasEnded(NodeId node, long generation) {
    return generation < generation(node) || (generation == generation(node) && removed(node));
  }

  /** Says why a new process has less state than is known of its generation; null if it has not. */
  public static @Nullable String lostState(Claim claim, MemberEntry known) {
    if (claim.getIncarnation() <= known.getIncarnation()) {
      return "its data folder is older than its peers remember (restored from a backup?): it records start %s, but they have already seen start %s"
          .formatted(claim.getIncarnation(), known.getIncarnation());
    }
    if (claim.getLastIndex() < known.getDurableIndex()) {
      return "it has lost log entries: it had stored %s, but has only %s"
          .formatted(known.getDurableIndex(), claim.getLastIndex());
    }
    if (claim.getMetaVersion() < known.getMetaVersion()) {
      return "it may have forgotten a vote: its peers saw version %s of its term and vote, but it has version %s"
          .formatted(known.getMetaVersion(), claim.getMetaVersion());
    }
    return null;
  }
}
