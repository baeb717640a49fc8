package sandstore.lab.view;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PMap;
import sandstore.proto.Health;
import sandstore.proto.InSyncChanged;
import sandstore.proto.Role;
import sandstore.proto.TermRun;
import sandstore.wire.NodeId;

/**
 * The state of a node's process, and what the node last reported about itself.
 *
 * <p>After the process ends, {@code role}, {@code leader}, {@code replicators} and {@code health}
 * are empty. Term, vote and log stay as last known, because they are on its disk.
 *
 * @param zone its failure domain; empty if it reported none
 * @param exitCause why the process ended, is unreachable, or waits; empty while it serves
 * @param wiped whether the lab has deleted its data since it last ran
 * @param pid its current or last process; 0 before the first
 * @param incarnation the number of its starts
 * @param sequence the last folded event of this incarnation
 * @param lastNanos the time of that event on the node's monotonic clock
 * @param known whether the following fields are current; false after a start or lost events, until
 *     the next {@code NodeState}
 * @param firstIndex the first index in its log; {@code lastIndex + 1} if the log is empty
 * @param terms the terms of its log entries, as ascending runs
 * @param hashIndex the applied index at which {@code stateHash} was taken
 * @param stateHash the hash of its namespace
 * @param snapshotIndex the last index in its newest snapshot; 0 if it has none
 * @param replicators the progress of each follower; empty unless the node leads
 * @param health what its failure detector says about each peer
 * @param files the files in its applied namespace
 * @param chunks the complete chunks on its disk
 * @param faultVersion the version of the fault configuration that it uses
 * @param quarantined why it refuses to serve; empty if it serves
 * @param electionTimeoutMillis 0 if not known
 * @param slow the nodes on which it places no new chunks, because they are slow
 * @param diskFull whether its real disk has no room for another whole chunk
 * @param fsyncFailed whether this process refuses chunks, because an fsync has failed
 * @param sync in {@code replicated}, its in-sync replicas; the default instance if it reported none
 * @param acknowledged its last commit index as the primary of each term; a wipe does not clear it
 */
public record NodeView(
    NodeId id,
    String zone,
    Process process,
    String exitCause,
    boolean wiped,
    long pid,
    int port,
    long incarnation,
    long sequence,
    long lastNanos,
    boolean known,
    Role role,
    long term,
    Optional<NodeId> votedFor,
    Optional<NodeId> leader,
    long firstIndex,
    long lastIndex,
    List<TermRun> terms,
    long commitIndex,
    long appliedIndex,
    long hashIndex,
    long stateHash,
    long snapshotIndex,
    List<NodeId> voters,
    List<NodeId> learners,
    Map<NodeId, Replicator> replicators,
    Map<NodeId, Health> health,
    long files,
    long chunks,
    long chunkBytes,
    long corruptChunks,
    long faultVersion,
    List<String> quarantined,
    long electionTimeoutMillis,
    List<NodeId> slow,
    boolean diskFull,
    boolean fsyncFailed,
    InSyncChanged sync,
    PMap<Long, Long> acknowledged) {

  /** The words with which a node of any release refuses an incomplete folder. */
  public static final String LOST_FOLDER = "has lost its folder";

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

  /** Whether the node believes that it is leader, primary or single. */
  public boolean leads() {
    return ClusterView.leads(role);
  }

  /** Whether its last process was quarantined, or refused to start with an incomplete folder. */
  public boolean hasBadMetadata() {
    return !quarantined.isEmpty() || exitCause.contains(LOST_FOLDER);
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
