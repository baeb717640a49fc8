package sandstore.lab.view;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.PMap;
import org.pcollections.TreePMap;
import sandstore.proto.Event;
import sandstore.proto.Health;
import sandstore.proto.InSyncChanged;
import sandstore.proto.NodeState;
import sandstore.proto.ReplicatorMoved;
import sandstore.proto.Role;
import sandstore.proto.TermRun;
import sandstore.wire.NodeId;

/** A {@link NodeView} while one event is being folded into it. Never leaves the fold. */
final class NodeDraft {
  final NodeId id;
  String zone = "";
  NodeView.Process process = NodeView.Process.STARTING;
  String exitCause = "";
  boolean wiped;
  long pid;
  int port;
  long incarnation;
  long sequence;
  long lastNanos;
  boolean known;
  Role role = Role.ROLE_UNKNOWN;
  long term;
  Optional<NodeId> votedFor = Optional.empty();
  Optional<NodeId> leader = Optional.empty();
  long firstIndex = 1;
  long lastIndex;
  List<TermRun> terms = List.of();
  long commitIndex;
  long appliedIndex;
  long hashIndex;
  long stateHash;
  long snapshotIndex;
  List<NodeId> voters = List.of();
  List<NodeId> learners = List.of();
  SortedMap<NodeId, NodeView.Replicator> replicators = Collections.emptySortedMap();
  SortedMap<NodeId, Health> health = new TreeMap<>();
  long files;
  long chunks;
  long chunkBytes;
  long corruptChunks;
  long faultVersion;
  List<String> quarantined = List.of();
  long electionTimeoutMillis;
  List<NodeId> slow = List.of();
  boolean diskFull;
  boolean fsyncFailed;
  InSyncChanged sync = InSyncChanged.getDefaultInstance();
  PMap<Long, Long> acknowledged = TreePMap.empty();

  NodeDraft(NodeId id) {
    this.id = id;
  }

  NodeDraft(NodeView from) {
    id = from.id();
    zone = from.zone();
    process = from.process();
    exitCause = from.exitCause();
    wiped = from.wiped();
    pid = from.pid();
    port = from.port();
    incarnation = from.incarnation();
    sequence = from.sequence();
    lastNanos = from.lastNanos();
    known = from.known();
    role = from.role();
    term = from.term();
    votedFor = from.votedFor();
    leader = from.leader();
    firstIndex = from.firstIndex();
    lastIndex = from.lastIndex();
    terms = from.terms();
    commitIndex = from.commitIndex();
    appliedIndex = from.appliedIndex();
    hashIndex = from.hashIndex();
    stateHash = from.stateHash();
    snapshotIndex = from.snapshotIndex();
    voters = from.voters();
    learners = from.learners();
    replicators = new TreeMap<>(from.replicators());
    health = new TreeMap<>(from.health());
    files = from.files();
    chunks = from.chunks();
    chunkBytes = from.chunkBytes();
    corruptChunks = from.corruptChunks();
    faultVersion = from.faultVersion();
    quarantined = from.quarantined();
    electionTimeoutMillis = from.electionTimeoutMillis();
    slow = from.slow();
    diskFull = from.diskFull();
    fsyncFailed = from.fsyncFailed();
    sync = from.sync();
    acknowledged = from.acknowledged();
  }

  NodeView view() {
    return new NodeView(
        id,
        zone,
        process,
        exitCause,
        wiped,
        pid,
        port,
        incarnation,
        sequence,
        lastNanos,
        known,
        role,
        term,
        votedFor,
        leader,
        firstIndex,
        lastIndex,
        List.copyOf(terms),
        commitIndex,
        appliedIndex,
        hashIndex,
        stateHash,
        snapshotIndex,
        voters,
        learners,
        Collections.unmodifiableSortedMap(replicators),
        Collections.unmodifiableSortedMap(health),
        files,
        chunks,
        chunkBytes,
        corruptChunks,
        faultVersion,
        quarantined,
        electionTimeoutMillis,
        slow,
        diskFull,
        fsyncFailed,
        sync,
        acknowledged);
  }

  /**
   * Whether the event is neither a duplicate nor from an earlier process. A full state is new if it
   * includes all folded events. A report of lost events is always new.
   */
  boolean isNew(Event event) {
    if (event.getIncarnation() != incarnation) {
      return event.getIncarnation() > incarnation;
    }
    return switch (event.getKindCase()) {
      case NODE_STATE -> event.getNodeState().getUptoSequence() >= sequence;
      case EVENTS_LOST -> true;
      default -> event.getSequence() > sequence;
    };
  }

  /** Records that the process runs. A new incarnation clears the state of the earlier one. */
  void observe(Event event) {
    if (event.getIncarnation() > incarnation) {
      restart(event.getIncarnation());
      process = NodeView.Process.RUNNING;
    } else if (process == NodeView.Process.STARTING) {
      process = NodeView.Process.RUNNING;
    }
    sequence = Math.max(sequence, event.getSequence());
    lastNanos = Math.max(lastNanos, event.getNanos());
  }

  /** Starts a new incarnation. The persistent state stays as last known. */
  void restart(long newIncarnation) {
    incarnation = newIncarnation;
    sequence = 0;
    lastNanos = 0;
    process = NodeView.Process.STARTING;
    exitCause = "";
    wiped = false;
    quarantined = List.of();
    faultVersion = 0;
    fsyncFailed = false;
    clearVolatileState();
  }

  /** Forgets what only a running process knows. */
  void clearVolatileState() {
    known = false;
    sync = sync.toBuilder().clearConfirmed().build();
    role = Role.ROLE_UNKNOWN;
    leader = Optional.empty();
    replicators = new TreeMap<>();
    health = new TreeMap<>();
    slow = List.of();
  }

  boolean leads() {
    return ClusterView.leads(role);
  }

  /**
   * Enters the term if it is higher. That clears vote and leader, and makes a leader or candidate a
   * follower.
   */
  void advanceTerm(long newTerm) {
    if (newTerm <= term) {
      return;
    }
    term = newTerm;
    votedFor = Optional.empty();
    leader = Optional.empty();
    if (role == Role.LEADER || role == Role.CANDIDATE) {
      setRole(Role.FOLLOWER);
    }
  }

  void setRole(Role newRole) {
    role = newRole;
    commit(commitIndex);
    if (!leads()) {
      replicators = new TreeMap<>();
    }
  }

  /** A backup of {@code replicated} applies entries early, so only the primary's index counts. */
  void commit(long index) {
    commitIndex = index;
    boolean late = process == NodeView.Process.EXITED && acknowledged.containsKey(term);
    if (role == Role.PRIMARY || late) {
      acknowledged = acknowledged.plus(term, index);
    }
  }

  void setReplicator(ReplicatorMoved r) {
    var replicator = new NodeView.Replicator(r.getNext(), r.getMatch(), r.getState());
    replicators.put(new NodeId(r.getPeer()), replicator);
  }

  /** Replaces everything that the node reports about itself. */
  void setState(NodeState s) {
    known = true;
    sequence = Math.max(sequence, s.getUptoSequence());
    zone = s.getZone().isEmpty() ? zone : s.getZone();
    role = s.getRole();
    term = s.getTerm();
    votedFor = name(s.getVotedFor());
    leader = name(s.getLeader());
    firstIndex = s.getFirstIndex();
    lastIndex = s.getLastIndex();
    terms = LogTerms.merged(s.getTermsList());
    commit(s.getCommitIndex());
    appliedIndex = s.getAppliedIndex();
    hashIndex = s.getAppliedIndex();
    stateHash = s.getStateHash();
    snapshotIndex = s.getSnapshotIndex();
    voters = names(s.getVotersList());
    learners = names(s.getLearnersList());
    replicators = new TreeMap<>();
    s.getReplicatorsList().forEach(this::setReplicator);
    health = new TreeMap<>();
    s.getMembersList().forEach(m -> health.put(new NodeId(m.getNode()), m.getHealth()));
    files = s.getFiles();
    chunks = s.getChunks();
    chunkBytes = s.getChunkBytes();
    corruptChunks = s.getCorruptChunks();
    faultVersion = s.getOrdersVersion();
    pid = s.getPid() == 0 ? pid : s.getPid();
    port = s.getPort();
    quarantined = List.copyOf(s.getQuarantinedList());
    electionTimeoutMillis = s.getElectionTimeoutMillis();
    slow = names(s.getSlowList());
    diskFull = s.getDiskFull();
    fsyncFailed = s.getFsyncFailed();
    sync = s.getSync();
    if (!quarantined.isEmpty() && process == NodeView.Process.RUNNING) {
      process = NodeView.Process.QUARANTINED;
    }
  }

  static Optional<NodeId> name(String name) {
    return name.isEmpty() ? Optional.empty() : Optional.of(new NodeId(name));
  }

  static List<NodeId> names(List<String> names) {
    return names.stream().map(NodeId::new).sorted().toList();
  }

  /** Forgets all that was on the node's disk. */
  void wipe() {
    wiped = true;
    sync = InSyncChanged.getDefaultInstance();
    process = NodeView.Process.EXITED;
    exitCause = "its data was wiped";
    term = 0;
    votedFor = Optional.empty();
    firstIndex = 1;
    lastIndex = 0;
    terms = List.of();
    commitIndex = 0;
    appliedIndex = 0;
    hashIndex = 0;
    stateHash = 0;
    snapshotIndex = 0;
    files = 0;
    chunks = 0;
    chunkBytes = 0;
    corruptChunks = 0;
  }
}
