package sandstore.node.journal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.membership.Membership;
import sandstore.node.observe.Breakpoints;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.Health;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.InSyncChanged;
import sandstore.proto.Role;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.failover.FailoverPolicy;
import sandstore.wire.failover.HeartbeatState;
import sandstore.wire.failover.InSyncReplicas;
import sandstore.wire.settings.NodeSettings;

/**
 * The state of a node of {@code replicated} that outlives a {@link PrimaryRole} or {@link
 * BackupRole}. The log and the {@link InSyncReplicas} are durable. The current primary, and whether
 * this node is in sync, are only beliefs. The journal's monitor guards all calls.
 */
final class ReplicaState implements Closeable {
  private final NodeSettings settings;
  private final Membership membership;
  private final JournalEvents events;
  private final ViewNumberFile viewFile;
  private final AppliedLog log;
  private final FailoverPolicy policy;
  private final Breakpoints breakpoints;
  private InSyncChanged reported = InSyncChanged.getDefaultInstance();
  private @Nullable NodeId primary;
  private boolean inSync;
  private long highestSeen;
  private String waitReason = "it has just started";

  /**
   * Opens the files, and replays the log.
   *
   * @throws QuarantinedException if the log or the view file is damaged or out of date
   */
  ReplicaState(JournalContext context, Membership membership) throws IOException {
    this.settings = context.settings();
    this.membership = membership;
    this.policy = new FailoverPolicy(settings.nodes());
    this.breakpoints = context.breakpoints();
    this.events = context.events();
    Disk disk = context.disk();
    Path folder = settings.folder().resolve("journal");
    disk.makeFolders(folder);
    disk.forceFolder(folder); // a killed process may have renamed the view file without a force
    this.viewFile = new ViewNumberFile(disk, folder, policy);
    RecordLog records = RecordLog.open(disk, folder.resolve("log"));
    if (records.term(records.lastIndex()) > viewFile.current().view()) {
      records.close();
      throw new QuarantinedException("meta", "the view file is missing or behind the log");
    }
    this.log = new AppliedLog(records, events, context.effects());
    this.highestSeen = view();
    events.roleChanged(Role.BACKUP, view(), "", "started");
  }

  NodeId self() {
    return settings.node();
  }

  List<NodeId> others() {
    return settings.others();
  }

  Breakpoints breakpoints() {
    return breakpoints;
  }

  AppliedLog log() {
    return log;
  }

  InSyncReplicas inSyncReplicas() {
    return viewFile.current();
  }

  long view() {
    return inSyncReplicas().view();
  }

  /** The primary of this node's view; null if none is known. */
  @Nullable NodeId primary() {
    return primary;
  }

  /** A quarantined peer sends heartbeats, but it can neither store entries nor lead. */
  boolean alive(NodeId peer) {
    HeartbeatRequest heartbeat = membership.lastOf(peer);
    return membership.health(peer) == Health.ALIVE
        && (heartbeat == null || !heartbeat.getRefusal().getQuarantined());
  }

  /**
   * @param primary whether this node believes that it is the primary
   */
  HeartbeatState heartbeatState(boolean primary) {
    return new HeartbeatState(
        self(), primary, inSync, inSyncReplicas(), log.lastView(), log.lastIndex());
  }

  /** The latest heartbeat of a node that is alive. */
  @Nullable HeartbeatRequest heartbeatOf(NodeId peer) {
    return alive(peer) ? membership.lastOf(peer) : null;
  }

  /** The state in a peer's last heartbeat; null if the peer is down or has sent none. */
  @Nullable HeartbeatState stateOf(NodeId peer) {
    HeartbeatRequest heartbeat = heartbeatOf(peer);
    if (heartbeat == null || !heartbeat.hasStanding()) {
      return null;
    }
    observeView(heartbeat.getStanding().getView());
    return HeartbeatState.of(heartbeat);
  }

  /**
   * An index up to which every node has this node's log, as their heartbeats show; 0 if unknown.
   * Only heartbeats of this view count: a node in another view may still discard its entries.
   */
  long stableIndex() {
    long stable = log.lastIndex();
    for (NodeId peer : others()) {
      HeartbeatRequest heartbeat = membership.lastOf(peer);
      if (heartbeat == null || heartbeat.getStanding().getView() != view()) {
        return 0;
      }
      HeartbeatState state = HeartbeatState.of(heartbeat);
      long common = Math.min(state.lastIndex(), log.lastIndex());
      // One primary wrote all entries of a view, so both logs begin as its log does.
      stable = Math.min(stable, log.view(common) == state.lastView() ? common : 0);
    }
    return stable;
  }

  /** Records that a view exists, so that this node does not reuse its number. */
  void observeView(long view) {
    highestSeen = Math.max(highestSeen, view);
  }

  /** Whether this node must switch to that primary. */
  boolean shouldFollow(NodeId claimant, long itsView) {
    return itsView > view() || (itsView == view() && !claimant.equals(primary));
  }

  NodeId ownerOf(long view) {
    return policy.ownerOf(view);
  }

  /** Durable on return. */
  void enter(InSyncReplicas inSyncReplicas) throws IOException {
    viewFile.enter(inSyncReplicas);
    inSync(inSync && inSyncReplicas.has(self()));
  }

  /** Adopts the primary's in-sync replicas if they are newer. */
  void learn(InSyncReplicas theirs) throws IOException {
    if (theirs.newerThan(inSyncReplicas())) {
      enter(theirs);
    }
  }

  /**
   * Like {@link #learn}, from a new primary. This node is not in sync until that primary confirms
   * it.
   */
  void enterViewOf(InSyncReplicas theirs) throws IOException {
    boolean higher = theirs.view() > view();
    inSync(false);
    learn(theirs);
    if (higher) {
      events.termAdvanced(view());
    }
    observeView(view());
  }

  /** Follows the primary of the view that it has entered. */
  void follow(NodeId newPrimary, String reason) {
    primary = newPrimary;
    events.roleChanged(Role.BACKUP, view(), newPrimary.name(), reason);
    events.leaderElected(view(), newPrimary.name());
  }

  /** Records whether the primary's last request has brought this backup up to date. */
  void inSync(boolean upToDate) {
    inSync = upToDate;
    InSyncChanged now = syncState();
    if (!now.equals(reported)) {
      reported = now;
      events.report(Event.newBuilder().setInSyncChanged(now));
    }
  }

  /** What the lab needs, beside role and log, to ask the {@link FailoverPolicy}. */
  InSyncChanged syncState() {
    return InSyncChanged.newBuilder()
        .setReplicas(inSyncReplicas().toProto())
        .setConfirmed(inSync)
        .build();
  }

  /** Forgets the primary if it is believed down. */
  void checkPrimary() {
    NodeId lost = primary;
    if (lost != null && !alive(lost)) {
      primary = null;
      events.roleChanged(Role.BACKUP, view(), "", "it gets no heartbeat from " + lost);
    }
  }

  /**
   * Decides which node becomes the primary. The states of the peers come from their replies: a peer
   * that has replied knows that this node is alive, so both do not take over at the same time.
   */
  FailoverPolicy.Decision decideFailover() {
    List<HeartbeatState> present = new ArrayList<>();
    List<NodeId> unheard = new ArrayList<>();
    for (NodeId node : policy.nodes()) {
      // A reply from before this view does not show that its primary has given up.
      boolean led = node.equals(ownerOf(view()));
      HeartbeatRequest answer = membership.answerOf(node, led ? view() : 0);
      if (node.equals(self())) {
        present.add(heartbeatState(false));
      } else if (alive(node) && answer != null && answer.hasStanding()) {
        observeView(answer.getView());
        present.add(HeartbeatState.of(answer));
      } else if (alive(node) && led && inSync) {
        present.add(new HeartbeatState(node, true, true, inSyncReplicas(), 0, 0));
      } else if (alive(node) || (answer == null && membership.health(node) != Health.DEAD)) {
        unheard.add(node);
      }
    }
    var decision = policy.decide(present, unheard);
    waitReason =
        decision.primary().map(next -> "it expects " + next + " to lead").orElse(decision.reason());
    return decision;
  }

  /** Starts a new view with this node as its primary. */
  void lead(FailoverPolicy.Decision decision) throws IOException {
    long newView = viewFile.nextFor(self(), highestSeen);
    enter(new InSyncReplicas(newView, 1, decision.inSync().stream().filter(this::alive).toList()));
    highestSeen = newView;
    primary = self();
    inSync(true);
    events.termAdvanced(newView);
    events.roleChanged(Role.PRIMARY, newView, self().name(), decision.reason());
    events.leaderElected(newView, self().name());
  }

  /** The error of a backup for a client. It names the primary, if one is known. */
  DefiniteFailure refusal() {
    NodeId known = primary;
    if (known == null || known.equals(self())) {
      return new DefiniteFailure(
          Failure.Code.NO_LEADER, self() + " knows of no primary (" + waitReason + ")");
    }
    var failure = Failure.newBuilder().setCode(Failure.Code.NOT_LEADER).setLeader(known.name());
    failure.setMessage(self() + " is a backup; the primary is " + known);
    return new DefiniteFailure(failure.build());
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}
