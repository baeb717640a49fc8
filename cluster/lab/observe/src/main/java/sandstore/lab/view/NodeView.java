package sandstore.lab.view;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.pcollections.PMap;
import sandstore.proto.ExitReason;
import sandstore.proto.Health;
import sandstore.proto.InSyncChanged;
import sandstore.proto.NodeState;
import sandstore.proto.Quarantined;
import sandstore.proto.Role;
import sandstore.proto.TermRun;
import sandstore.wire.NodeId;

/**
 * The state of a node's process, and what the node last reported about itself.
 *
 * <p>After the process ends, {@code role}, {@code leader}, {@code replicators} and {@code health}
 * are empty. Term, vote and log stay as last known, because they are on its disk.
 *
 * @param exitCause why the process ended, is unreachable, or waits; empty while it serves
 * @param exitReason the same as values; the default instance unless the process has ended
 * @param wiped whether the lab has deleted its data since it last ran
 * @param incarnation the number of its starts
 * @param sequence the last folded event of this incarnation
 * @param lastNanos the time of that event on the node's monotonic clock
 * @param known whether the state is current; false after a start or lost events, until the next
 *     {@code NodeState}
 * @param hashIndex the applied index at which the hash of its state was taken
 * @param acknowledged its last commit index as the primary of each term; a wipe does not clear it
 * @param state its last full report, with all later events folded in. A new field of that message
 *     arrives here, in attached terminals and in recordings without further code
 */
public record NodeView(
    NodeId id,
    Process process,
    String exitCause,
    ExitReason exitReason,
    boolean wiped,
    long incarnation,
    long sequence,
    long lastNanos,
    boolean known,
    long hashIndex,
    PMap<Long, Long> acknowledged,
    NodeState state) {

  /**
   * What the operating system says. Only a node of a joined cluster can be unreachable: it may run
   * or not.
   */
  public enum Process {
    STARTING,
    RUNNING,
    PAUSED,
    EXITED,
    QUARANTINED,
    UNREACHABLE
  }

  /** The leader's progress with one follower. {@code match} is -1 if not known. */
  public record Replicator(long next, long match, String state) {
    /** State of a backup for which its primary waits. */
    public static final String IN_SYNC = "InSync";

    /** State of a backup that lacks an entry which is damaged in its primary's log. */
    public static final String LOG_DAMAGED = "LogDamaged";
  }

  /** Its failure domain; empty if it reported none. */
  public String zone() {
    return state.getZone();
  }

  /** Its current or last process; 0 before the first. */
  public long pid() {
    return state.getPid();
  }

  public int port() {
    return state.getPort();
  }

  public Role role() {
    return state.getRole();
  }

  public long term() {
    return state.getTerm();
  }

  public Optional<NodeId> votedFor() {
    return NodeDraft.name(state.getVotedFor());
  }

  public Optional<NodeId> leader() {
    return NodeDraft.name(state.getLeader());
  }

  /** The first index in its log; {@code lastIndex + 1} if the log is empty. */
  public long firstIndex() {
    return state.getFirstIndex();
  }

  public long lastIndex() {
    return state.getLastIndex();
  }

  /** The terms of its log entries, as ascending runs. */
  public List<TermRun> terms() {
    return state.getTermsList();
  }

  public long commitIndex() {
    return state.getCommitIndex();
  }

  public long appliedIndex() {
    return state.getAppliedIndex();
  }

  /** The hash of its namespace at {@link #hashIndex}. */
  public long stateHash() {
    return state.getStateHash();
  }

  /** The last index in its newest snapshot; 0 if it has none. */
  public long snapshotIndex() {
    return state.getSnapshotIndex();
  }

  public List<NodeId> voters() {
    return NodeDraft.names(state.getVotersList());
  }

  public List<NodeId> learners() {
    return NodeDraft.names(state.getLearnersList());
  }

  /** The files in its applied namespace. */
  public long files() {
    return state.getFiles();
  }

  /** The complete chunks on its disk. */
  public long chunks() {
    return state.getChunks();
  }

  public long chunkBytes() {
    return state.getChunkBytes();
  }

  public long corruptChunks() {
    return state.getCorruptChunks();
  }

  /** The version of the fault configuration that it uses. */
  public long faultVersion() {
    return state.getOrdersVersion();
  }

  /** Why it refuses to serve; empty if it serves. */
  public List<String> quarantined() {
    return state.getQuarantinedList();
  }

  /** The same as values. */
  public List<Quarantined> quarantines() {
    return state.getQuarantinesList();
  }

  /** Whether it is quarantined for this part, such as {@code log} or {@code peer}. */
  public boolean isQuarantinedFor(String what) {
    return quarantines().stream().anyMatch(quarantine -> quarantine.getWhat().equals(what));
  }

  /** Returns 0 if it is not known. */
  public long electionTimeoutMillis() {
    return state.getElectionTimeoutMillis();
  }

  /** The nodes on which it places no new chunks, because they are slow. */
  public List<NodeId> slow() {
    return NodeDraft.names(state.getSlowList());
  }

  /** Whether its real disk has no room for another whole chunk. */
  public boolean diskFull() {
    return state.getDiskFull();
  }

  /** Whether this process refuses chunks, because an fsync has failed. */
  public boolean fsyncFailed() {
    return state.getFsyncFailed();
  }

  /** In {@code replicated}, its in-sync replicas; the default instance if it reported none. */
  public InSyncChanged sync() {
    return state.getSync();
  }

  /** The progress of each follower; empty unless the node leads. */
  public Map<NodeId, Replicator> replicators() {
    Map<NodeId, Replicator> all = new TreeMap<>();
    state
        .getReplicatorsList()
        .forEach(r ->
            all.put(
                new NodeId(r.getPeer()), new Replicator(r.getNext(), r.getMatch(), r.getState())));
    return all;
  }

  /** What its failure detector says about each peer. */
  public Map<NodeId, Health> health() {
    Map<NodeId, Health> all = new TreeMap<>();
    state.getMembersList().forEach(peer -> all.put(new NodeId(peer.getNode()), peer.getHealth()));
    return all;
  }

  /** Whether the node believes that it is leader, primary or single. */
  public boolean leads() {
    return ClusterView.leads(role());
  }

  /** Whether its last process was quarantined, or refused to start with an incomplete folder. */
  public boolean hasBadMetadata() {
    return !quarantines().isEmpty()
        || exitReason.getKind() == ExitReason.Kind.LOST_FOLDER
        || exitReason.getKind() == ExitReason.Kind.LOST_LOG;
  }

  /** How the lab ended a process, such as {@code killed}; empty for the other kinds. */
  public static String actOfLab(ExitReason.Kind kind) {
    return switch (kind) {
      case KILLED -> "killed";
      case STOPPED -> "stopped";
      case POWER_CUT -> "its power was cut";
      default -> "";
    };
  }

  /** The cause of its exit, without the words that name the lab as the actor. */
  public String shortExitCause() {
    String act = actOfLab(exitReason.getKind());
    return act.isEmpty()
        ? exitCause
        : act + (exitReason.getDetail().isEmpty() ? "" : ": " + exitReason.getDetail());
  }

  public boolean alive() {
    return process == Process.RUNNING;
  }

  /** {@code leader}, {@code follower}, ..; empty if the role is not known. */
  public static String roleWord(Role role) {
    return role == Role.ROLE_UNKNOWN || role == Role.UNRECOGNIZED
        ? ""
        : role.name().toLowerCase(Locale.ROOT);
  }
}
