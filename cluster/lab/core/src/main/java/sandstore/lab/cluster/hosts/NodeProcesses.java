package sandstore.lab.cluster.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.cluster.control.NodeEndpoints;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.cluster.state.NodeList;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.LocalEvents;
import sandstore.lab.event.NodeSubscription;
import sandstore.lab.process.DiskDamage;
import sandstore.lab.process.ExitCause;
import sandstore.lab.process.FreePorts;
import sandstore.lab.process.LabHome;
import sandstore.lab.process.NodeHandle;
import sandstore.lab.process.NodeProcess;
import sandstore.lab.process.NodeProcess.Listening;
import sandstore.lab.process.NodeSpawner;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Address;
import sandstore.proto.Event;
import sandstore.proto.ExitReason;
import sandstore.proto.FaultServiceGrpc;
import sandstore.proto.NodeExited;
import sandstore.proto.NodeSpawned;
import sandstore.proto.ObserveServiceGrpc;
import sandstore.proto.Orders;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.events.EventLogFile;
import sandstore.wire.settings.ElectionMode;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.Timing;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.unsynced.PowerFailure;

/**
 * The processes of one cluster. For each node it writes the settings and the fault configuration,
 * starts the process, and subscribes to its events. After an exit it reads the events that the node
 * logged but did not send. Thread-safe.
 */
public final class NodeProcesses implements NodeHosts {
  private static final Logger LOG = LoggerFactory.getLogger(NodeProcesses.class);

  /** A disk failure that ends a node is among this many of its last events. */
  private static final int RECENT_EVENTS = 2_000;

  private static final long STREAM_END_MILLIS = 1000;

  private final LabHome home;
  private final ClusterStateFile stateFile;
  private final NodeEndpoints endpoints;
  private final ElectionMode elections;
  private final CertificateExpiries expiries;
  private final NodeSpawner spawner;
  private final Channels channels;
  private final EventFeed feed;
  private final LocalEvents labEvents;
  private final FaultPublisher faults;
  private final ScheduledExecutorService timer;
  private final Map<NodeId, Child> children = new ConcurrentHashMap<>();
  private final Map<NodeId, Integer> ports = new ConcurrentHashMap<>();
  private final Map<NodeId, Long> incarnations = new ConcurrentHashMap<>();

  /**
   * One process and its subscription.
   *
   * @param configVersion of the fault configuration that it started with
   */
  private record Child(
      NodeProcess process,
      long configVersion,
      CompletableFuture<Optional<NodeSubscription>> attached,
      CompletableFuture<Void> ended) {}

  public NodeProcesses(
      ClusterStateFile stateFile,
      NodeEndpoints endpoints,
      ElectionMode elections,
      NodeSpawner spawner,
      Channels channels,
      EventFeed feed,
      LocalEvents labEvents,
      FaultPublisher faults,
      ScheduledExecutorService timer) {
    this.home = spawner.home();
    this.stateFile = stateFile;
    this.endpoints = endpoints;
    this.elections = elections;
    this.expiries = new CertificateExpiries(endpoints.certificates());
    this.spawner = spawner;
    this.channels = channels;
    this.feed = feed;
    this.labEvents = labEvents;
    this.faults = faults;
    this.timer = timer;
  }

  @Override
  public synchronized NodeProcess spawn(NodeId node) throws IOException {
    if (children.containsKey(node)) {
      throw new UsageException(
          node + " is running already", "to kill it and start it again: restart " + node);
    }
    home.requireInPlace();
    home.nodes().requireUsable(node);
    Files.createDirectories(home.folder(node));
    writeSettings(node);
    home.nodes().keptChunks(node).restore();
    if (ports.containsKey(node)) {
      faults.expect(List.of(address(node, port(node))));
    }
    Orders config = faults.config();
    LabHome.replaceTransient(home.faultConfigFile(node), config.toByteArray());
    expiries.load(node);
    NodeProcess process = spawner.start(node, List.copyOf(ports.values()));
    Child child =
        new Child(
            process, config.getVersion(), new CompletableFuture<>(), new CompletableFuture<>());
    children.put(node, child);
    reportSpawned(process, incarnations.getOrDefault(node, 0L) + 1);
    var attaching =
        process
            .listening()
            .handle((listening, failure) -> listening == null ? null : attach(child, listening))
            .whenComplete((subscription, failure) -> {
              if (failure != null) {
                LOG.error("{} cannot be observed", node, failure);
              }
              child.attached.complete(Optional.ofNullable(subscription));
            });
    Executor ownThread = task -> new DaemonThreads("node-exit").newThread(task).start();
    var ending = process.onExit().thenRunAsync(() -> ended(child), ownThread);
    return process;
  }

  private void reportSpawned(NodeProcess process, long incarnation) {
    var spawned = NodeSpawned.newBuilder().setNode(process.node().name()).setPid(process.pid());
    labEvents.report(Event.newBuilder().setNodeSpawned(spawned.setIncarnation(incarnation)));
  }

  /** Chooses the ports of all nodes before they start, so that each knows its peers at once. */
  synchronized void reservePorts() throws IOException {
    List<NodeId> nodes = stateFile.nodeList().nodes();
    List<Integer> free = FreePorts.free(nodes.size());
    List<Address> addresses = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      ports.put(nodes.get(i), free.get(i));
      addresses.add(address(nodes.get(i), free.get(i)));
    }
    faults.expect(addresses);
  }

  @Override
  public CertificateExpiries expiries() {
    return expiries;
  }

  private int port(NodeId node) {
    return ports.getOrDefault(node, 0);
  }

  private Address address(NodeId node, int port) {
    String host = endpoints.listening(node).connectHost();
    return Address.newBuilder().setNode(node.name()).setHost(host).setPort(port).build();
  }

  @Override
  public void requireCertificate(NodeId node) {
    var unused = endpoints.listening(node);
  }

  private void writeSettings(NodeId node) throws IOException {
    ClusterSpec spec = stateFile.spec();
    NodeList nodeList = stateFile.nodeList();
    NodeList.Member member = nodeList.member(node);
    NodeSettings settings =
        new NodeSettings(
            stateFile.cluster(),
            node,
            spec.topology().toString(),
            nodeList.nodes(),
            nodeList.nodes().stream().map(nodeList::zoneOf).toList(),
            stateFile.copies(),
            spec.minReplicas(),
            spec.placement(),
            spec.chunkSize(),
            spec.manual()
                ? spec.timing().with(Timing.Setting.ELECTION_TIMEOUT, Timing.NEVER)
                : spec.timing(),
            home.folder(node),
            home.tokenFile(),
            port(node),
            !home.nodes().hasStarted(node),
            member.generation(),
            member.founder(),
            endpoints.listening(node),
            elections);
    LabHome.replaceTransient(home.settingsFile(node), settings.toBytes());
  }

  private NodeSubscription attach(Child child, Listening listening) {
    NodeId node = child.process.node();
    markStarted(node); // before the node is reachable
    if (listening.incarnation() <= incarnations.getOrDefault(node, 0L)) { // its folder was put back
      reportSpawned(child.process, listening.incarnation());
    }
    incarnations.put(node, listening.incarnation());
    ports.put(node, listening.port());
    Address address = address(node, listening.port());
    long version =
        faults.register(
            address, FaultServiceGrpc.newStub(channels.free(node)), child.configVersion);
    LOG.info("{} listens at {}, fault configuration {}", node, listening.port(), version);
    var stub = ObserveServiceGrpc.newStub(channels.free(node));
    var subscription =
        new NodeSubscription(stub, listening.incarnation(), feed, child.process::alive, timer);
    subscription.open();
    return subscription;
  }

  private void markStarted(NodeId node) {
    try {
      home.nodes().markStarted(node);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Submits in this order: the events that the node sent, those that it only logged, and its exit.
   */
  private void ended(Child child) {
    NodeProcess process = child.process;
    NodeId node = process.node();
    String reason = "";
    try {
      Optional<NodeSubscription> subscription = child.attached.join();
      long received = subscription.map(this::awaitLast).orElse(0L);
      faults.unregister(node); // not sooner: this closes the connection of the last events
      long incarnation = subscription.map(NodeSubscription::incarnation).orElse(0L);
      reason = readLastEvents(node, incarnation, received);
      spawner.ended(process);
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("failed to read the last events of {}", node, e);
    } finally {
      expiries.unload(node);
      children.remove(node, child);
      var exited = NodeExited.newBuilder().setNode(node.name()).setPid(process.pid());
      exited
          .setStatus(process.status())
          .setByLab(process.actOfLab() != ExitReason.Kind.OTHER)
          .setCause(process.cause() + (reason.isEmpty() ? "" : ": " + reason));
      if (exited.getByLab()) {
        exited.getReasonBuilder().setKind(process.actOfLab()).setDetail(reason);
        exited.setSignalNanos(process.signalNanos());
      }
      labEvents.report(Event.newBuilder().setNodeExited(exited));
      child.ended.complete(null);
    }
  }

  private long awaitLast(NodeSubscription subscription) {
    return subscription
        .ended()
        .completeOnTimeout(subscription, STREAM_END_MILLIS, TimeUnit.MILLISECONDS)
        .join()
        .last();
  }

  /**
   * Submits the logged events that were not received. Returns the node's last recent disk failure
   * as text, or empty.
   */
  private String readLastEvents(NodeId node, long incarnation, long received) throws IOException {
    String reason = "";
    for (Event event :
        EventLogFile.open(home.eventsFile(node)).after(incarnation, received - RECENT_EVENTS)) {
      reason = event.hasDiskFailed() ? ExitCause.describe(event.getDiskFailed()) : reason;
      if (event.getSequence() > received) {
        feed.submit(event);
      }
    }
    return reason;
  }

  @Override
  public Optional<NodeHandle> process(NodeId node) {
    return Optional.ofNullable(children.get(node)).map(child -> child.process);
  }

  @Override
  public void awaitEvents(Duration atMost, Duration defer) throws InterruptedException {
    CompletableFuture<?>[] caughtUp =
        children.values().stream()
            .filter(child -> !child.process.paused())
            .flatMap(child -> child.attached.getNow(Optional.empty()).stream())
            .map(subscription -> subscription.caughtUp(atMost, defer))
            .toArray(CompletableFuture<?>[]::new);
    try {
      CompletableFuture.allOf(caughtUp)
          .completeOnTimeout(null, atMost.toNanos(), TimeUnit.NANOSECONDS)
          .get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("catching up never fails", e);
    }
  }

  @Override
  public void losePower(List<NodeId> nodes) {
    nodes.stream()
        .map(children::get)
        .filter(Objects::nonNull)
        .forEach(child -> child.process.losePower());
  }

  @Override
  public Duration startTimeout() {
    return Duration.ofSeconds(30);
  }

  @Override
  public void retire(NodeId node, long generation) throws IOException {
    home.nodes().retire(node, generation);
  }

  @Override
  public void restorePauses() {
    children.values().forEach(child -> signalIfAlive(child, child.process::restorePause));
  }

  @Override
  public boolean keepChunks(NodeId node) throws IOException {
    home.requireInPlace();
    home.nodes().keptChunks(node).setAside();
    return home.nodes().keptChunks(node).exist();
  }

  @Override
  public void wipe(NodeId node) throws IOException {
    home.nodes().remove(node);
    incarnations.remove(node);
  }

  @Override
  public synchronized PowerFailure powerCut(NodeId node) throws IOException {
    if (children.containsKey(node)) {
      throw new UsageException(node + " was started meanwhile, and has its data");
    }
    home.requireInPlace();
    return Files.exists(home.folder(node))
        ? PowerFailure.applyTo(home.folder(node), new Random())
        : new PowerFailure(0, 0, 0);
  }

  @Override
  public List<DiskDamage.Place> corrupt(NodeId node, DiskDamage damage) throws IOException {
    home.requireInPlace();
    return damage.applyTo(home.folder(node));
  }

  /** Stops all nodes, with SIGKILL after the timeout. */
  public void close(Duration timeout) {
    List<Child> left = List.copyOf(children.values());
    left.forEach(child -> signalIfAlive(child, child.process::stop));
    CompletableFuture<Void> all =
        CompletableFuture.allOf(
            left.stream().map(child -> child.ended).toArray(CompletableFuture<?>[]::new));
    boolean orderly =
        all.thenApply(nothing -> true)
            .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
            .join();
    if (!orderly) {
      left.forEach(child -> child.process.kill());
      all.join();
    }
  }

  /** Sends a signal to a process. */
  public interface Signal {
    void send() throws IOException, InterruptedException;
  }

  private static void signalIfAlive(Child child, Signal signal) {
    try {
      signal.send();
    } catch (IOException e) {
      LOG.debug("{} had ended already", child.process.node(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
