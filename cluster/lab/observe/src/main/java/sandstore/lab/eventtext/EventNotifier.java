package sandstore.lab.eventtext;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.Event.KindCase;
import sandstore.proto.Health;
import sandstore.proto.Role;
import sandstore.wire.NodeId;

/**
 * Decides what is printed above the prompt: at most one line a second. Alarms come first, one by
 * one. Notes that arrive together share a line, which shows the most important one and counts the
 * others.
 *
 * <p>The caller passes in the time. Not thread-safe.
 */
public final class EventNotifier {
  /** A line to print. */
  public record Line(String text, EventImportance importance) {}

  private static final long GAP_MILLIS = 1_000;
  private static final int MAX_ALARMS = 20;
  private static final String BUSY_HINT =
      ". That can cause elections. Use fewer nodes, or up --pace slow";

  /** Kinds of notes, the most important first. */
  private enum Topic {
    BREAKPOINT,
    LEADERSHIP,
    STEP_DOWN,
    LOST,
    DEATH,
    REPAIR,
    STREAM,
    RETURN,
    ELECTION,
    SUSPICION,
    HELD,
    OTHER;

    static Topic of(KindCase kind) {
      return switch (kind) {
        case CLOCK_CHANGED -> BREAKPOINT;
        case ROLE_CHANGED -> LEADERSHIP;
        case LEADER_STEPPED -> STEP_DOWN;
        case ENTRIES_TRUNCATED -> LOST;

        case PEER_DEAD, NODE_JUDGED -> DEATH;
        case REPAIR_DONE, REPLICA_REPAIRED -> REPAIR;
        case EVENTS_LOST -> STREAM;
        case PEER_ALIVE -> RETURN;
        case ELECTION_STARTED -> ELECTION;
        case PEER_SUSPECTED -> SUSPICION;
        case RPC_HELD -> HELD;
        default -> OTHER;
      };
    }
  }

  private final Deque<String> alarms = new ArrayDeque<>();

  /** The distinct subjects of each topic: events, or nodes that several events name. */
  private final Map<Topic, Set<String>> counted = new EnumMap<>(Topic.class);

  private final Map<Topic, String> latest = new EnumMap<>(Topic.class);

  /** When each node finished its start, on the monotonic clock of the machine. */
  private final Map<String, Long> startedNanos = new HashMap<>();

  private ClusterView before;
  private long nextMillis = Long.MIN_VALUE;
  private int droppedAlarms;
  private boolean stallPrinted;

  /** The term that a transfer of leadership begins. Its command reports the new leader. */
  private long transferTerm = -1;

  /** Starts at this view. Nothing in it is printed. */
  public EventNotifier(ClusterView view) {
    before = view;
  }

  /**
   * Takes one event.
   *
   * @param after the view that it led to; views come in order, none left out
   * @param nowMillis of any clock that does not run backwards
   * @return the line to print now, if one is due
   */
  public Optional<Line> take(Event event, ClusterView after, long nowMillis) {
    return take(event, after, nowMillis, true);
  }

  /** Like {@link #take}, for an event that a command reports itself. Only alarms are printed. */
  public Optional<Line> takeQuietly(Event event, ClusterView after, long nowMillis) {
    return take(event, after, nowMillis, EventImportance.of(event) == EventImportance.LOUD);
  }

  private Optional<Line> take(Event event, ClusterView after, long nowMillis, boolean notify) {
    if (event.hasNodeState()) {
      startedNanos.put(event.getNode(), event.getNanos());
    }
    if (event.getRpcReceived().getKind().equals("TimeoutNow")) {
      transferTerm = after.node(new NodeId(event.getNode())).map(n -> n.term() + 1).orElse(-1L);
    }
    Alarm.of(before, event, after).forEach(this::alarm);
    if (event.hasFaultCleared() || event.hasNodeResumed() || event.hasNodeSpawned()) {
      // Below the reply of heal, an earlier note would look like the result of heal.
      counted.keySet().removeAll(Set.of(Topic.DEATH, Topic.SUSPICION));
    }
    if (event.getRoleChanged().getRole() == Role.LEADER && isPartOfTransfer(event)) {
      // The command names the new leader. A note on the one before would come too late.
      counted.keySet().removeAll(Set.of(Topic.LEADERSHIP, Topic.ELECTION));
    }
    if (notify && isNews(event, after)) {
      if (EventImportance.of(event) == EventImportance.LOUD) {
        alarm(EventSentence.of(event));
      } else if (event.hasNodeStalled()) {
        stallPrinted = true;
        alarm(EventSentence.of(event) + BUSY_HINT);
      } else {
        note(event);
      }
    }
    before = after;
    return due(nowMillis);
  }

  /**
   * Like {@link #due}, without the wait. Below the next command, a line would look like its result.
   */
  public Optional<Line> flush(long nowMillis) {
    nextMillis = Math.min(nextMillis, nowMillis);
    return due(nowMillis);
  }

  /** The line to print now, if there is anything to say and the last one is a second old. */
  public Optional<Line> due(long nowMillis) {
    if (nowMillis < nextMillis || (alarms.isEmpty() && counted.isEmpty())) {
      return Optional.empty();
    }
    nextMillis = nowMillis + GAP_MILLIS;
    return Optional.of(
        alarms.isEmpty()
            ? new Line(notes(), EventImportance.NOTE)
            : new Line(alarms(), EventImportance.LOUD));
  }

  /** Not routine, and not a duplicate, which changes nothing in the view. */
  private boolean isNews(Event event, ClusterView after) {
    if (after.clock().isStopped() && EventImportance.of(event) == EventImportance.NOTE) {
      return event.hasClockChanged(); // each step has its own sentence
    }
    return EventImportance.of(event) != EventImportance.ROUTINE
        && !event.hasOperationUnknown() // its command or job reports it
        && !(event.hasNodeStalled() && stallPrinted)
        && !event.getElectionStarted().getForced() // elect reports it
        && !isPartOfTransfer(event)
        && !foundDeadBefore(event)
        && !suspectedBefore(event)
        && !isAboutStartingNode(event)
        && (event.getRequestServed().getStatus() >= 500
            || event.hasPartChanged()
            || !before.nodes().equals(after.nodes())
            || !before.heldMessages().equals(after.heldMessages())
            || !before.invariants().equals(after.invariants()));
  }

  private boolean isPartOfTransfer(Event event) {
    return event.getLeaderStepped().getTransfer()
        || event.getElectionStarted().getTerm() == transferTerm
        || event.getRoleChanged().getTerm() == transferTerm;
  }

  private boolean isAboutStartingNode(Event event) {
    String peer = event.hasPeerAlive() ? subject(event) : event.getPeerSuspected().getPeer();
    long silentMillis = event.getPeerSuspected().getSilentMillis();
    if (event.hasPeerDead()
        && !before.hasNode(
            new NodeId(subject(event)), n -> n.process() == NodeView.Process.EXITED)) {
      peer = subject(event);
      silentMillis = event.getPeerDead().getSilentMillis();
    }
    long silence = TimeUnit.MILLISECONDS.toNanos(silentMillis);
    if (event.getNanos() - silence < startedNanos.getOrDefault(peer, Long.MIN_VALUE)) {
      return true;
    }
    return !peer.isEmpty()
        && before.hasNode(new NodeId(peer), n -> n.process() == NodeView.Process.STARTING);
  }

  /** Whether another node already considers the same peer dead. */
  private boolean foundDeadBefore(Event event) {
    return event.hasPeerDead()
        && before.running().stream()
            .anyMatch(
                n -> n.health().get(new NodeId(event.getPeerDead().getPeer())) == Health.DEAD);
  }

  private boolean suspectedBefore(Event event) {
    return event.hasPeerSuspected()
        && before.running().stream()
            .map(n -> n.health().get(new NodeId(event.getPeerSuspected().getPeer())))
            .anyMatch(health -> health == Health.SUSPECT);
  }

  private void alarm(String text) {
    if (alarms.size() < MAX_ALARMS) {
      alarms.add(text);
    } else {
      droppedAlarms++;
    }
  }

  private void note(Event event) {
    Topic topic = Topic.of(event.getKindCase());
    if (event.getRoleChanged().getRole() == Role.LEADER) {
      counted.remove(Topic.ELECTION); // the winner's sentence includes it
    }
    counted.computeIfAbsent(topic, t -> new HashSet<>()).add(subject(event));
    latest.put(topic, EventSentence.of(event));
  }

  /** When five nodes consider one node dead, that is one death. */
  private static String subject(Event event) {
    return switch (event.getKindCase()) {
      case PEER_DEAD -> event.getPeerDead().getPeer();
      case PEER_ALIVE -> event.getPeerAlive().getPeer();
      default -> event.getNode() + " " + event.getIncarnation() + " " + event.getSequence();
    };
  }

  private String alarms() {
    String text = alarms.remove();
    if (!alarms.isEmpty() || droppedAlarms == 0) {
      return text;
    }
    int more = droppedAlarms;
    droppedAlarms = 0;
    return text + " (and " + more + " more alarms: see events)";
  }

  private String notes() {
    String headline = latest.getOrDefault(counted.keySet().iterator().next(), "");
    int others = counted.values().stream().mapToInt(Set::size).sum() - 1;
    counted.clear();
    latest.clear();
    return others == 0 ? headline : headline + " (other events: " + others + "; type events)";
  }
}
