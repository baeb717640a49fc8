package sandstore.node.membership;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.StatusRuntimeException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.MemberTable;
import sandstore.node.observe.EventReporter;
import sandstore.proto.ChunkRefusal;
import sandstore.proto.ClusterServiceGrpc;
import sandstore.proto.Event;
import sandstore.proto.Health;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.HeartbeatResponse;
import sandstore.proto.Member;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.clock.ClockScheduler;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.part.PartAdvisor;
import sandstore.wire.part.PartKind;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.transport.PeriodicTask;

/** Sends and receives heartbeats, and reports changes in the health of peers. */
public final class Membership implements AutoCloseable {
  private static final int BEATS_PER_TIMEOUT = 3;

  /** A part can choose timeouts that are shorter than the time between two heartbeats. */
  private static final long PART_CHECK_MILLIS = 50;

  private static final long STARTING_TIMEOUT_MILLIS = 20_000;

  /**
   * Raft's messages show that a peer is alive, but not its free space or which process it is. So a
   * heartbeat fetches a state that is older than this. Registration needs a new one every two
   * seconds.
   */
  private static final long MAX_STATE_AGE_MILLIS = 1_800;

  /** Up to this number of nodes, all pairs exchange heartbeats. */
  private static final int MAX_FULL_MESH = 5;

  private record Answer(long askedInView, HeartbeatRequest state) {}

  private final NodeSettings settings;
  private final Channels channels;
  private final EventReporter events;
  private final OwnState self;
  private final FailureDetector detector;
  private final long intervalMillis;
  private final long firstMillis;
  private final boolean mutual;
  private final Map<NodeId, HeartbeatRequest> last = new ConcurrentHashMap<>();
  private final Map<NodeId, Answer> answers = new ConcurrentHashMap<>();
  private final Map<NodeId, Long> stateMillis = new ConcurrentHashMap<>();
  private final Map<NodeId, ChunkRefusal> refusals = new ConcurrentHashMap<>();
  private final Set<NodeId> awaited = ConcurrentHashMap.newKeySet(); // their reply is outstanding
  private final HeartbeatTurns turns;
  private final RaftTraffic raftTraffic;

  private final AtomicBoolean healthChanged = new AtomicBoolean();
  private volatile LeaderReport leaderReport = LeaderReport.NONE;
  private final Object reportLock = new Object();
  private final Set<NodeId> contacted = new HashSet<>(); // used only by the timer
  private @Nullable Future<?> partChecks; // used only by the timer
  private volatile PartAdvisor parts = PartAdvisor.NONE;
  private long rounds; // used only by the timer
  private ChunkRefusal sentRefusal = ChunkRefusal.getDefaultInstance(); // used only by the timer
  private volatile KnownNodes knownNodes;
  private volatile boolean acceptsLostState;
  private volatile boolean starting;
  private volatile BooleanSupplier leads = () -> false;
  private volatile Supplier<MemberTable> table = () -> MemberTable.EMPTY;
  private volatile BiConsumer<NodeId, String> refused = (peer, objection) -> {};
  private volatile Consumer<HeartbeatRequest> heard = state -> {};
  private final ClockScheduler beat;

  /** Creates it without starting it. {@code self} supplies this node's state for each heartbeat. */
  public Membership(
      NodeSettings settings,
      Channels channels,
      EventReporter events,
      OwnState self,
      PeerActivity activity,
      HeartbeatSchedule schedule) {
    this.settings = settings;
    this.channels = channels;
    this.beat = channels.clock().newScheduler("membership");
    this.events = events;
    this.self = self;
    long timeout = settings.timing().suspectAfter().toMillis();
    this.intervalMillis = Math.max(25, timeout / BEATS_PER_TIMEOUT);
    this.raftTraffic = new RaftTraffic(intervalMillis);

    this.turns = new HeartbeatTurns(intervalMillis);
    this.firstMillis = Math.max(intervalMillis, schedule.first().toMillis());
    this.mutual = schedule.mutual();
    this.knownNodes = KnownNodes.of(settings, MemberTable.EMPTY);
    this.detector =
        new FailureDetector(
            settings.others(),
            SuspicionRule.fixed(timeout, settings.timing().deadAfter().toMillis()));
    activity.listen(this::recordContact);
  }

  /** Takes the members from this table from now on. The supplier must take no lock. */
  public void follow(Supplier<MemberTable> members) {
    table = members;
  }

  /** Lets a learner's part choose the timeouts, whenever one is in use. */
  public void consult(PartAdvisor advisor) {
    parts = advisor;
    synchronized (detector) {
      detector.decideBy(builtIn -> new PartSuspicion(settings.node(), builtIn, advisor, this::now));
    }
  }

  /** Sets the callback that gets each state that a peer sends. It must not block. */
  public void whenHeard(Consumer<HeartbeatRequest> then) {
    heard = then;
  }

  /** Sets the callback that gets the peer and its reason when a peer rejects this process. */
  public void whenRefused(BiConsumer<NodeId, String> then) {
    refused = then;
  }

  /** Sets whether a peer may take part although it has lost data ({@code unsafe identity off}). */
  public void acceptLostState(boolean accept) {
    acceptsLostState = accept;
  }

  public boolean acceptsLostState() {
    return acceptsLostState;
  }

  /**
   * Sets whether the cluster is starting. While it is, heartbeats must not overload the nodes: the
   * leader sends the first ones, a learner exchanges them only with the leader, each one waits for
   * the reply to the last, and silence causes no suspicion.
   *
   * @param leads whether this node leads, and has committed an entry
   */
  public void setStarting(boolean starting, BooleanSupplier leads) {
    this.leads = leads;
    this.starting = starting;
  }

  public void start() {
    synchronized (detector) {
      detector.begin(now() + firstMillis);
    }
    Future<?> beats =
        PeriodicTask.atFixedRate(
            beat, this::beat, firstMillis, intervalMillis, TimeUnit.MILLISECONDS);
    channels.clock().addTimers(() -> timers(ClockScheduler.dueNanos(beats)));
  }

  /**
   * The detector runs with the heartbeats, so a peer's health changes at the first beat after its
   * timeout.
   */
  private List<NamedTimer> timers(long nextBeatNanos) {
    long interval = TimeUnit.MILLISECONDS.toNanos(intervalMillis);
    synchronized (detector) {
      return detector.timeouts().stream()
          .map(timer -> timer.atNextCheck(nextBeatNanos, interval))
          .toList();
    }
  }

  private long now() {
    return channels.clock().millis();
  }

  private void beat() {
    long now = now();

    followTable();
    if (starting) {
      synchronized (detector) {
        detector.ignoreSilenceBefore(now);
      }
      if (!leads.getAsBoolean() && !hasLeaderBegun()) {
        return;
      }
    }
    HeartbeatRequest request = withReport(self.get());
    boolean reports = request.getMembersCount() > 0;
    if (reports) {
      leaderReport = LeaderReport.NONE;
    }
    boolean news =
        (healthChanged.getAndSet(false) && reports) || !request.getRefusal().equals(sentRefusal);
    sentRefusal = request.getRefusal();
    LeaderReport report = leaderReport;
    // A hundred new connections at once would starve the election that they follow.
    int newPeers = reports || knownNodes.zones().size() <= MAX_FULL_MESH ? Integer.MAX_VALUE : 1;
    for (NodeId peer : knownNodes.others(settings.node())) {
      if (!reliesOn(report, peer, now)
          && channels.book().of(peer) != null
          && !(starting && awaited.contains(peer))
          && needsHeartbeat(peer, news, now)
          && (contacted.contains(peer) || newPeers-- > 0)) {
        contacted.add(peer);
        try {
          send(peer, request.toBuilder().setAnswered(turns.answers(peer)).build());
        } catch (StatusRuntimeException addressWithdrawn) {
          turns.notAnswered(peer);
        }
      }
    }
    adopt(report, now);
    // Before heartbeats begin, silence means nothing. So the first ones get time for their replies.
    if (!starting && (mutual || ++rounds >= BEATS_PER_TIMEOUT) && !checksForPart()) {
      reportChanges(
          detector ->
              mutual ? detector.tickUnlessPaused(now(), 2 * intervalMillis) : detector.tick(now()),
          "");
    }
  }

  /**
   * Starts or ends the frequent checks of a part, and returns whether they run. They ignore this
   * node's own pauses.
   */
  private boolean checksForPart() {
    boolean wanted = parts.decides(PartKind.DETECTOR);
    if (wanted && partChecks == null) {
      Runnable check =
          () ->
              reportChanges(
                  detector -> detector.tickUnlessPaused(now(), 3 * PART_CHECK_MILLIS), "");
      partChecks =
          PeriodicTask.withFixedDelay(beat, check, 0, PART_CHECK_MILLIS, TimeUnit.MILLISECONDS);
    } else if (!wanted && partChecks != null) {
      partChecks.cancel(false);
      partChecks = null;
    }
    return wanted;
  }

  /** Whether heartbeats have arrived. In a large cluster, they must have named the learners. */
  private boolean hasLeaderBegun() {
    return knownNodes.zones().size() <= MAX_FULL_MESH
        ? !last.isEmpty()
        : leaderReport.state().getLearnersCount() > 0;
  }

  /** If the leader has lost a peer, this node checks it directly: only one link may be cut. */
  private boolean reliesOn(LeaderReport report, NodeId peer, long now) {
    if (starting) {
      return report.covers(settings.node(), peer);
    }
    Optional<Member> member = report.about(settings.node(), peer, now);
    synchronized (detector) {
      return member.isPresent()
          && (member.get().getHealth() == Health.ALIVE || !detector.wasEverAlive(peer));
    }
  }

  /** Counts the peers that the leader hears as alive. */
  private void adopt(LeaderReport report, long now) {
    for (Member member : report.state().getMembersList()) {
      NodeId peer = new NodeId(member.getNode());
      if (member.getHealth() == Health.ALIVE
          && report.about(settings.node(), peer, now).isPresent()) {
        reportChanges(detector -> detector.recordContact(peer, now), report.state().getNode());
      }
    }
  }

  /** A leader with learners adds its {@link LeaderReport}. */
  private HeartbeatRequest withReport(HeartbeatRequest state) {
    return state.getLearnersCount() > 0 && knownNodes.zones().size() > MAX_FULL_MESH
        ? state.toBuilder().addAllMembers(members(state)).build()
        : state;
  }

  private void recordState(NodeId peer, HeartbeatRequest state) {
    long now = now();
    HeartbeatRequest previous = last.put(peer, state);
    if (previous != null && previous.getIncarnation() != state.getIncarnation()) {
      synchronized (detector) {
        detector.forgetGaps(peer);
      }
    }
    ChunkRefusal refusal = state.getRefusal();
    ChunkRefusal before = refusals.put(peer, refusal);
    if (before != null && !before.equals(refusal)) {
      healthChanged.set(true);
    }
    heard.accept(state);
    stateMillis.put(peer, now);
    if (state.getMembersCount() > 0) {
      long lifetime = MAX_STATE_AGE_MILLIS + 2 * settings.timing().suspectAfter().toMillis();
      leaderReport = new LeaderReport(state, now + lifetime);
      adopt(leaderReport, now);
    }
  }

  /**
   * A rejected peer gets no heartbeat. It then sends its own, and learns of the rejection from the
   * reply.
   */
  private boolean needsHeartbeat(NodeId peer, boolean news, long now) {
    if (mutual) {
      return true;
    }
    HeartbeatRequest state = last.get(peer);
    boolean rejected = state != null && !rejectionReason(peer, state).isEmpty();
    Long received = stateMillis.get(peer);
    boolean fresh = received != null && now + intervalMillis - received <= MAX_STATE_AGE_MILLIS;
    // A restart ends a refusal, and Raft's messages do not show that.
    boolean refuses = !refusalOf(peer).equals(ChunkRefusal.getDefaultInstance());
    boolean covered = fresh && !refuses && raftTraffic.isSteady(peer, now);
    return !rejected && (news || (!covered && turns.shouldSend(peer, now)));
  }

  /** A new node can lead before its first heartbeat, so each question about members calls this. */
  private KnownNodes followTable() {
    synchronized (detector) {
      MemberTable now = table.get();
      if (knownNodes.table() != now) {
        knownNodes = KnownNodes.of(settings, now);
        detector.follow(knownNodes.others(settings.node()), now());
      }
      return knownNodes;
    }
  }

  private void send(NodeId peer, HeartbeatRequest request) {
    long timeout = starting ? STARTING_TIMEOUT_MILLIS : BEATS_PER_TIMEOUT * intervalMillis;
    var reply =
        ClusterServiceGrpc.newFutureStub(channels.to(peer))
            .withDeadlineAfter(timeout, TimeUnit.MILLISECONDS)
            .heartbeat(request);
    awaited.add(peer);
    reply.addListener(() -> awaited.remove(peer), MoreExecutors.directExecutor());
    Futures.addCallback(
        reply,
        new FutureCallback<HeartbeatResponse>() {
          @Override
          public void onSuccess(@Nullable HeartbeatResponse response) {
            if (response != null) {
              if (!response.getObjection().isEmpty()) {
                refused.accept(peer, response.getObjection());
              }
              answers.put(peer, new Answer(request.getView(), response.getSaid()));
              turns.answered(peer);
              if (response.getView() == 0) {
                recordState(peer, response.getSaid());
              }
            }
          }

          @Override
          public void onFailure(Throwable silence) {
            turns.notAnswered(peer); // the silence itself is what the detector measures
          }
        },
        MoreExecutors.directExecutor());
  }

  /** Records a heartbeat of another node, and returns the reply. It does not wait for the disk. */
  public HeartbeatResponse received(HeartbeatRequest request) {
    NodeId peer = new NodeId(request.getNode());
    recordState(peer, request);
    turns.recordHeartbeat(peer, request.getAnswered(), now());
    HeartbeatRequest mine = withReport(self.getWithoutDisk());
    return HeartbeatResponse.newBuilder()
        .setNode(mine.getNode())
        .setIncarnation(mine.getIncarnation())
        .setView(mine.getView())
        .setSaid(mine)
        .setObjection(rejectionReason(peer, request))
        .build();
  }

  private String rejectionReason(NodeId peer, HeartbeatRequest request) {
    String objection =
        request.hasClaim() && !acceptsLostState
            ? table.get().rejectionReason(peer, request.getClaim())
            : null;
    return objection == null ? "" : objection;
  }

  private void recordContact(NodeId peer, RpcTap.Rpc rpc) {
    if (rpc.kind().equals("Heartbeat")) {
      raftTraffic.record(peer, now());
    }
    reportChanges(detector -> detector.recordContact(peer, now()), "");
  }

  /**
   * Reports changes in the order in which they happened. Otherwise a recovered peer could stay dead
   * in the event stream. It reports outside the detector's lock, because the thread that sends a
   * new observer the full state takes that lock.
   *
   * @param via the leader that reported a contact; otherwise empty
   */
  private void reportChanges(
      Function<FailureDetector, List<FailureDetector.Change>> what, String via) {
    synchronized (reportLock) {
      List<FailureDetector.Change> changes;
      synchronized (detector) {
        changes = what.apply(detector);
      }
      changes.forEach(change -> report(change, via));
    }
  }

  private void report(FailureDetector.Change change, String via) {
    healthChanged.set(true);
    Event.Builder event = Event.newBuilder();
    String peer = change.peer().name();
    switch (change.health()) {
      case ALIVE ->
          event
              .getPeerAliveBuilder()
              .setPeer(peer)
              .setVia(via)
              .setAgain(change.before() != Health.HEALTH_UNKNOWN);
      case DEAD ->
          event
              .getPeerDeadBuilder()
              .setPeer(peer)
              .setSilentMillis(change.silentMillis())
              .setClaim(change.claim());
      default ->
          event
              .getPeerSuspectedBuilder()
              .setPeer(peer)
              .setSilentMillis(change.silentMillis())
              .setClaim(change.claim());
    }
    events.report(event);
  }

  public Health health(NodeId peer) {
    if (peer.equals(settings.node())) {
      return Health.ALIVE;
    }
    synchronized (detector) {
      return detector.of(peer);
    }
  }

  /** This node and all others that belong to the cluster, in order. */
  public List<NodeId> nodes() {
    return List.copyOf(followTable().zones().keySet());
  }

  /** Empty for a node that does not belong to the cluster. */
  public String zoneOf(NodeId node) {
    return followTable().zones().getOrDefault(node, "");
  }

  /** This node and all peers that it believes alive, in order. */
  public List<NodeId> alive() {
    return nodes().stream().filter(n -> health(n) == Health.ALIVE).toList();
  }

  /** The peer's latest state, from a heartbeat or a reply; null if there is none. */
  public @Nullable HeartbeatRequest lastOf(NodeId peer) {
    return last.get(peer);
  }

  /**
   * The peer's state in its latest reply to this node; null if there is none. Unlike with {@link
   * #lastOf}, the peer knew at that time that this node was alive.
   *
   * @param sinceView a reply to a heartbeat that this node sent in an earlier view does not count
   */
  public @Nullable HeartbeatRequest answerOf(NodeId peer, long sinceView) {
    Answer answer = answers.get(peer);
    return answer == null || answer.askedInView() < sinceView ? null : answer.state();
  }

  /** All members, with their health as this node sees it. */
  public List<Member> members() {
    return members(self.get());
  }

  private List<Member> members(HeartbeatRequest own) {
    return nodes().stream().map(node -> member(node, own)).toList();
  }

  private Member member(NodeId node, HeartbeatRequest own) {
    boolean me = node.equals(settings.node());
    HeartbeatRequest state = me ? own : last.get(node);
    long silent;
    synchronized (detector) {
      silent = me ? 0 : detector.silentMillis(node, now());
    }
    long free = state == null ? 0 : state.getFreeBytes();
    Optional<Member> reported =
        me ? Optional.empty() : leaderReport.about(settings.node(), node, now());
    return Member.newBuilder()
        .setNode(node.name())
        .setZone(zoneOf(node))
        .setHealth(health(node))
        .setHeardMillisAgo(silent)
        .setFreeBytes(reported.map(Member::getFreeBytes).orElse(free))
        .setSpaceUnknown(reported.map(Member::getSpaceUnknown).orElse(state == null))
        .setRefusal(
            reported.map(Member::getRefusal).orElse(me ? own.getRefusal() : refusalOf(node)))
        .build();
  }

  private ChunkRefusal refusalOf(NodeId peer) {
    return refusals.getOrDefault(peer, ChunkRefusal.getDefaultInstance());
  }

  /**
   * Forgets why a peer refused chunks. Its new process can take writes before its first heartbeat.
   */
  public void restarted(NodeId peer) {
    refusals.remove(peer);
  }

  @Override
  public void close() {
    beat.shutdownNow();
  }
}
