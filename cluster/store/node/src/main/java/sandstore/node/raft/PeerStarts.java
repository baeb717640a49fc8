package sandstore.node.raft;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.MemberTable;
import sandstore.proto.Claim;
import sandstore.proto.MemberEntry;
import sandstore.proto.PeerStart;

/**
 * The newest start of each peer that this node has heard. The member table has the same record, but
 * only after some seconds, and only with a leader. Thread-safe.
 */
final class PeerStarts {
  private final Map<String, PeerStart> starts = new ConcurrentSkipListMap<>();

  /** Records a start, unless a newer one is known. */
  void record(PeerStart heard) {
    starts.merge(heard.getNode(), heard, (known, now) -> replaces(now, known) ? now : known);
  }

  private static boolean replaces(PeerStart now, PeerStart known) {
    if (now.getClaim().getGeneration() != known.getClaim().getGeneration()) {
      return now.getClaim().getGeneration() > known.getClaim().getGeneration();
    }
    return now.getClaim().getProcess() == known.getClaim().getProcess()
        ? now.getMetaVersion() >= known.getMetaVersion()
            && now.getDurableIndex() >= known.getDurableIndex()
        : lostState(now.getClaim(), known) == null;
  }

  /** Says why a starting peer has less than it had. Returns null if nothing shows that. */
  @Nullable String rejectionReason(String node, Claim claim) {
    return rejectionReason(claim, of(node));
  }

  /** Returns the record of a peer. It is empty if that peer was never heard. */
  PeerStart of(String node) {
    return starts.getOrDefault(node, PeerStart.getDefaultInstance());
  }

  /** Like {@link #rejectionReason(String, Claim)}, with the record that another node has. */
  static @Nullable String rejectionReason(Claim claim, PeerStart known) {
    return !known.hasClaim()
            || known.getClaim().getGeneration() != claim.getGeneration()
            || known.getClaim().getProcess() == claim.getProcess()
        ? null
        : lostState(claim, known);
  }

  private static @Nullable String lostState(Claim claim, PeerStart known) {
    return MemberTable.lostState(
        claim,
        MemberEntry.newBuilder()
            .setIncarnation(known.getClaim().getIncarnation())
            .setMetaVersion(known.getMetaVersion())
            .setDurableIndex(known.getDurableIndex())
            .build());
  }

  List<PeerStart> all() {
    return List.copyOf(starts.values());
  }

  void clear() {
    starts.clear();
  }
}
