package sandstore.lab.cluster.faults;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.cluster.control.OptionalWait;
import sandstore.lab.cluster.hosts.NodeHosts;
import sandstore.lab.cluster.hosts.ProcessControl;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.EventFilter;
import sandstore.lab.event.LocalEvents;
import sandstore.lab.process.DiskDamage;
import sandstore.lab.process.NodeHandle;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.LinkRule;
import sandstore.proto.NodePaused;
import sandstore.proto.NodeRule;
import sandstore.proto.RpcDropped;
import sandstore.wire.NodeId;

/**
 * Injects a fault that stays hidden until {@link #reveal}. The view, events and recordings show
 * only its effects. Thread-safe.
 *
 * <p>Nodes still report all that they observe. The lab filters out only what they know from the
 * fault configuration: that a rule dropped a message.
 */
public final class HiddenFaults {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final EventFilter eventFilter;
  private final FaultPublisher faults;
  private final NodeHosts processes;
  private final DiskCommands disks;
  private final EventFeed feed;
  private final LocalEvents labEvents;
  private final AtomicBoolean active = new AtomicBoolean();
  private volatile @Nullable NodeHandle paused;

  public HiddenFaults(
      FaultPublisher faults,
      NodeHosts processes,
      DiskCommands disks,
      EventFeed feed,
      LocalEvents labEvents) {
    this.eventFilter = feed.eventFilter();
    this.disks = disks;
    this.faults = faults;
    this.processes = processes;
    this.feed = feed;
    this.labEvents = labEvents;
  }

  /** Adds link rules. Returns when all running nodes have applied them, or after 5 s. */
  public void addLinkRules(List<LinkRule> rules) throws InterruptedException {
    active.set(true);
    eventFilter.on(
        event -> event.hasRpcDropped() && rules.stream().anyMatch(r -> dropped(event, r)));
    faults.addHidden(rules, List.of());
  }

  private static boolean dropped(Event event, LinkRule rule) {
    RpcDropped dropped = event.getRpcDropped(); // a reply goes the other way than its call
    String from = dropped.getReply() ? dropped.getTo() : dropped.getFrom();
    String to = dropped.getReply() ? dropped.getFrom() : dropped.getTo();
    return from.equals(rule.getFrom()) && to.equals(rule.getTo());
  }

  /** Adds a node rule. Returns when all running nodes have applied it, or after 5 s. */
  public void addNodeRule(NodeRule rule) throws InterruptedException {
    active.set(true);
    faults.addHidden(List.of(), List.of(rule));
  }

  /** Whether a fault is hidden now. */
  public boolean isActive() {
    return active.get();
  }

  /** SIGSTOP. */
  public void pause(NodeId node) throws InterruptedException {
    NodeHandle process =
        processes.process(node).orElseThrow(() -> new UsageException(node + " is not running", ""));
    active.set(true);
    ProcessControl.signal(process::pause);
    paused = process;
  }

  /**
   * Flips bytes on the node's disk.
   *
   * @return what was damaged
   */
  public List<DiskDamage.Place> corrupt(NodeId node, DiskDamage damage)
      throws InterruptedException {
    active.set(true);
    eventFilter.on(Event::hasBytesFlipped);
    try {
      return disks.corrupt(node, damage);
    } finally {
      eventFilter.off();
    }
  }

  /**
   * Makes the fault visible: the view shows the rules or the paused node, and {@code heal} removes
   * the rules.
   */
  public void reveal() throws InterruptedException {
    if (!active.getAndSet(false)) {
      return;
    }
    eventFilter.off();
    faults.revealHidden();
    NodeHandle process = paused;
    paused = null;
    if (process != null && processes.process(process.node()).equals(Optional.of(process))) {
      NodeId node = process.node();
      labEvents.report(
          Event.newBuilder().setNodePaused(NodePaused.newBuilder().setNode(node.name())));
      OptionalWait.await(
          feed,
          view -> ProcessControl.state(view, node) != NodeView.Process.RUNNING,
          TIMEOUT,
          "the pause is reported, and the view shows it later");
    }
  }
}
