package sandstore.node.membership;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.MemberTable;
import sandstore.node.observe.EventReporter;
import sandstore.proto.ClusterServiceGrpc;
import sandstore.proto.Event;
import sandstore.proto.Health;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.HeartbeatResponse;
import sandstore.proto.Member;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.settings.NodeSettings;

/** Sends and receives heartbeats, and reports changes in the health of peers. */
public final class Membership implements AutoCloseable {
  private static final int BEATS_PER_TIMEOUT = 3;

  private final NodeSettings settings;
  private final Channels channels;
  private final EventReporter events;
  private final Supplier<HeartbeatRequest> self;
  private final FailureDetector detector;
  private final long intervalMillis;
  private final long firstMillis;
  private final boolean mutual;
  private final Map<NodeId, HeartbeatRequest> last = new ConcurrentHashMap<>();
  private final Map<NodeId, HeartbeatRequest> answers = new ConcurrentHashMap<>();
  private final HeartbeatTurns turns;
  private final Object reportLock = new Object();
  private volatile KnownNodes knownNodes;
  private volatile Supplier<MemberTable> table = () -> MemberTable.EMPTY;
  private volatile Consumer<String> refused = reason -> {};
  private final ScheduledExecutorService beat =
      Executors.newSingleThreadScheduledExecutor(
          run -> {
            Thread t = new Thread(run, "membership");
            t.setDaemon(true);
            return t;
          });

  /** Creates it without starting it. {@code self} supplies this node's state for each heartbeat. */
  public Membership(
      NodeSettings settings,
      Channels channels,
      EventReporter events,
      Supplier<HeartbeatRequest> self,
      PeerActivity activity,
      HeartbeatSchedule schedule) {
    this.settings = settings;
    this.channels = channels;
    this.events = events;
    this.self = self;
    long timeout = settings.suspicionTimeout().toMillis();
    this.intervalMillis = Math.max(25, timeout / BEATS_PER_TIMEOUT);
    this.turns = new HeartbeatTurns(intervalMillis);
    this.firstMillis = Math.max(intervalMillis, schedule.first().toMillis());
    this.mutual = schedule.mutual();
    this.knownNodes = KnownNodes.of(settings, MemberTable.EMPTY);
    this.detector = new FailureDetector(settings.others(), timeout, 3 * timeout);
    activity.listen(this::recordContact);
  }

  /** Takes the members from this table from now on. Each round of heartbeats reads it. */
  public void follow(Supplier<MemberTable> members) {
    table = members;
  }

  /** Sets the callback that gets the reason when a peer rejects this process. */
  public void whenRefused(Consumer<String> then) {
    refused = then;
  }

  public void start() {
    synchronized (detector) {
      detector.begin(now() + firstMillis);
    }
    var unused =
        beat.scheduleAtFixedRate(this::beat, firstMillis, intervalMillis, TimeUnit.MILLISECONDS);
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private void beat() {
    follow(table.get());
    HeartbeatRequest request = self.get();
    for (NodeId peer : knownNodes.others(settings.node())) {
      if (channels.book().of(peer) != null && needsHeartbeat(peer)) {
        send(peer, request.toBuilder().setAnswered(turns.answers(peer)).build());
      }
    }
    reportChanges(detector -> detector.tick(now()));
  }

  /**
   * A rejected peer gets no heartbeat. It then sends its own, and learns of the rejection from the
   * reply.
   */
  private boolean needsHeartbeat(NodeId peer) {
    if (mutual) {
      return true;
    }
    HeartbeatRequest state = last.get(peer);
    boolean rejected = state != null && !rejectionReason(peer, state).isEmpty();
    return !rejected && turns.shouldSend(peer, now());
  }

  private void follow(MemberTable now) {
    if (knownNodes.table() != now) {
      KnownNodes next = KnownNodes.of(settings, now);
      synchronized (detector) {
        detector.follow(next.others(settings.node()), now());
      }
      knownNodes = next;
    }
  }

  private void send(NodeId peer, HeartbeatRequest request) {
    Futures.addCallback(
        ClusterServiceGrpc.newFutureStub(channels.to(peer))
            .withDeadlineAfter(BEATS_PER_TIMEOUT * intervalMillis, TimeUnit.MILLISECONDS)
            .heartbeat(request),
        new FutureCallback<HeartbeatResponse>() {
          @Override
          public void onSuccess(@Nullable HeartbeatResponse response) {
            if (response != null) {
              if (!response.getObjection().isEmpty()) {
                refused.accept(peer + " says that " + response.getObjection());
              }
              answers.put(peer, response.getSaid());
              turns.answered(peer);
              if (response.getView() == 0) {
                last.put(peer, response.getSaid());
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

  /** A heartbeat of another node arrived. */
  public HeartbeatResponse received(HeartbeatRequest request) {
    NodeId peer = new NodeId(request.getNode());
    last.put(peer, request);
    turns.recordHeartbeat(peer, request.getAnswered(), now());
    HeartbeatRequest mine = self.get();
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
        request.hasClaim() ? table.get().rejectionReason(peer, request.getClaim()) : null;
    return objection == null ? "" : objection;
  }

  private void recordContact(NodeId peer) {
    reportChanges(detector -> detector.recordContact(peer, now()));
  }

  /**
   * Reports changes in the order in which they happened. Otherwise a recovered peer could stay dead
   * in the event stream. It reports outside the detector's lock, because the thread that sends a
   * new observer the full state takes that lock.
   */
  private void reportChanges(Function<FailureDetector, List<FailureDetector.Change>> what) {
    synchronized (reportLock) {
      List<FailureDetector.Change> changes;
      synchronized (detector) {
        changes = what.apply(detector);
      }
      changes.forEach(this::report);
    }
  }

  private void report(FailureDetector.Change change) {
    Event.Builder event = Event.newBuilder();
    String peer = change.peer().name();
    switch (change.health()) {
      case ALIVE ->
          event
              .getPeerAliveBuilder()
              .setPeer(peer)
              .setAgain(change.before() != Health.HEALTH_UNKNOWN);
      case DEAD -> event.getPeerDeadBuilder().setPeer(peer).setSilentMillis(change.silentMillis());
      default ->
          event.getPeerSuspectedBuilder().setPeer(peer).setSilentMillis(change.silentMillis());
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
    return List.copyOf(knownNodes.zones().keySet());
  }

  /** Empty for a node that does not belong to the cluster. */
  public String zoneOf(NodeId node) {
    return knownNodes.zones().getOrDefault(node, "");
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
   */
  public @Nullable HeartbeatRequest answerOf(NodeId peer) {
    return answers.get(peer);
  }

  /** All members, with their health as this node sees it. */
  public List<Member> members() {
    return nodes().stream().map(this::member).toList();
  }

  private Member member(NodeId node) {
    boolean me = node.equals(settings.node());
    HeartbeatRequest state = me ? self.get() : last.get(node);
    long silent;
    synchronized (detector) {
      silent = me ? 0 : detector.silentMillis(node, now());
    }
    return Member.newBuilder()
        .setNode(node.name())
        .setZone(zoneOf(node))
        .setHealth(health(node))
        .setHeardMillisAgo(silent)
        .setFreeBytes(state == null ? 0 : state.getFreeBytes())
        .build();
  }

  @Override
  public void close() {
    beat.shutdownNow();
  }
}
