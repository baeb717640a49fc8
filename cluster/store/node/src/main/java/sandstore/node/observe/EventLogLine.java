package sandstore.node.observe;

import java.util.Locale;
import sandstore.proto.Event;

/**
 * Writes the most frequent events of a node's log as short sentences. It covers all events of a
 * start, because the general form needs protobuf's descriptors, which take long to load.
 */
final class EventLogLine {
  private EventLogLine() {}

  /** Empty for other kinds of events. */
  static String of(Event.Builder e) {
    return switch (e.getKindCase()) {
      case IN_SYNC_CHANGED ->
          "the in-sync replicas are " + e.getInSyncChanged().getReplicas().getInSyncList();
      case TERM_ADVANCED -> "term " + e.getTermAdvanced().getTerm() + " begins";
      case VOTE_CAST ->
          "votes for " + e.getVoteCast().getCandidate() + " in term " + e.getVoteCast().getTerm();
      case PRE_VOTE_STARTED -> "starts a pre-vote for term " + e.getPreVoteStarted().getTerm();
      case ELECTION_STARTED ->
          "starts an election for term "
              + e.getElectionStarted().getTerm()
              + (e.getElectionStarted().getForced() ? ", on request" : "");
      case ROLE_CHANGED ->
          "is "
              + e.getRoleChanged().getRole().name().toLowerCase(Locale.ROOT)
              + " in term "
              + e.getRoleChanged().getTerm()
              + because(e.getRoleChanged().getReason());
      case LEADER_ELECTED ->
          e.getLeaderElected().getLeader() + " leads term " + e.getLeaderElected().getTerm();
      case LEADER_STEPPED ->
          "steps down in term "
              + e.getLeaderStepped().getTerm()
              + because(e.getLeaderStepped().getReason());
      case ENTRIES_TRUNCATED ->
          "truncates uncommitted entries "
              + e.getEntriesTruncated().getFirst()
              + ".."
              + e.getEntriesTruncated().getLast();
      case SNAPSHOT_SAVED ->
          "saved a snapshot of "
              + e.getSnapshotSaved().getBytes()
              + " bytes at entry "
              + e.getSnapshotSaved().getIndex();
      case FILE_COMMITTED -> {
        var file = e.getFileCommitted();
        String version = file.getPath() + " version " + file.getVersion();
        yield version + ": " + file.getLength() + " bytes, at entry " + file.getIndex();
      }
      case GARBAGE_MARKED ->
          "chunks marked as garbage: "
              + e.getGarbageMarked().getChunks()
              + ", at entry "
              + e.getGarbageMarked().getIndex();
      case FILE_REMOVED ->
          "removed " + e.getFileRemoved().getPath() + ", at entry " + e.getFileRemoved().getIndex();
      case FILE_RENAMED -> {
        var file = e.getFileRenamed();
        yield file.getFrom() + " is now " + file.getTo() + ", at entry " + file.getIndex();
      }
      case PEER_ALIVE ->
          e.getPeerAlive().getPeer() + " is alive" + (e.getPeerAlive().getAgain() ? " again" : "");
      case PEER_SUSPECTED ->
          silent(e.getPeerSuspected().getPeer(), e.getPeerSuspected().getSilentMillis());
      case PEER_DEAD ->
          silent(e.getPeerDead().getPeer(), e.getPeerDead().getSilentMillis())
              + ": considered dead";
      case ORDERS_OBEYED -> "applied fault configuration " + e.getOrdersObeyed().getVersion();
      case CONFIGURATION_CHANGED -> {
        var group = e.getConfigurationChanged();
        String learners = String.join(" ", group.getLearnersList());
        yield "the voters are "
            + String.join(" ", group.getVotersList())
            + (learners.isEmpty() ? "" : ", the learners are " + learners)
            + ", at entry "
            + group.getIndex();
      }
      case MEMBER_REGISTERED -> {
        var member = e.getMemberRegistered();
        yield member.getNode()
            + " is registered with generation "
            + member.getGeneration()
            + " and incarnation "
            + member.getIncarnation()
            + ", at entry "
            + member.getIndex();
      }
      case NODE_STALLED ->
          "did not run for "
              + e.getNodeStalled().getMillis()
              + " ms"
              + (e.getNodeStalled().getBusy() ? ": the machine was busy" : "");
      default -> "";
    };
  }

  private static String because(String reason) {
    return reason.isEmpty() ? "" : ": " + reason;
  }

  private static String silent(String peer, long millis) {
    return peer + " has been silent for " + millis + " ms";
  }
}
