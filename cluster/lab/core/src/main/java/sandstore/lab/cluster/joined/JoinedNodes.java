// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import com.google.common.base.Throwables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import sandstore.lab.cluster.control.ClusterParts;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.cluster.control.OptionalWait;
import sandstore.lab.cluster.hosts.CertificateExpiries;
import sandstore.lab.cluster.hosts.NodeHosts;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.cluster.state.NodeList;
import sandstore.lab.consent.ConsentStore;
import sandstore.lab.process.DiskDamage;
import sandstore.lab.process.DiskTask;
import sandstore.lab.process.NodeHandle;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Address;
import sandstore.proto.Event;
import sandstore.proto.ExitReason;
import sandstore.proto.HelloResponse;
import sandstore.proto.KnownMember;
import sandstore.proto.NodeLeft;
import sandstore.proto.Orders;
import sandstore.wire.NodeId;
import sandstore.wire.program.Watchdog;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.Hellos;
import sandstore.wire.standalone.ResolvedAddresses;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;
import sandstore.wire.unsynced.PowerFailure;

/**
 * The nodes of a joined cluster: those of its file, and those that its leader knows. Each action on
 * a process or a disk needs the lease on the faults, and a command in the cluster file.
 */
public final class JoinedNodes implements NodeHosts {
  private static final Duration LEFT_TIMEOUT = Duration.ofSeconds(10);

  private final RemoteNode.Context context;
  private final ClusterStateFile stateFile;
  private final FaultPublisher faults;
  private final FaultOwnership ownership;
  private final ResolvedAddresses addresses;
  private final CertificateExpiries expiries;
  private final Watchdog watchdog;
  private final ConsentStore consent;
  private final Map<NodeId, RemoteNode> nodes = new ConcurrentSkipListMap<>();
  private final Map<NodeId, PortForward> forwards = new ConcurrentSkipListMap<>();
  private volatile ClusterFile file;
  private FileTime fileModified = FileTime.fromMillis(0);
  private long followedIndex;
  private boolean closed;

  /**
   * Starts nothing.
   *
   * @param file has only shell lines that may run
   * @param consent decides about the lines of its later versions
   */
  public JoinedNodes(ClusterFile file, ConsentStore consent, ClusterParts lab) {
    this.consent = consent;
    this.file = file;
    stateFile = lab.stateFile();
    faults = lab.faults();
    watchdog = lab.watchdog();
    context =
        new RemoteNode.Context(
            file, lab.channels(), lab.feed(), lab.labEvents(), lab.timer(), this::answered);
    ownership = new FaultOwnership(lab.channels(), faults, nodes::values, file.settings().lease());
    addresses = new ResolvedAddresses(faults::setOwnAddresses);
    expiries = new CertificateExpiries(Optional.of(file.keys()), true);
  }

  /** Starts to watch the nodes of the file. */
  synchronized void start() {

    faults.guard(ownership::acquire);
    openForwards();
    addresses.set(file.addresses());
    addresses.awaitLookups();
    file.nodes().forEach(this::watch);
    var unused =
        PeriodicTask.withFixedDelay(context.timer(), ownership::tick, 1, 1, TimeUnit.SECONDS);
  }

  private void openForwards() {
    for (ClusterFile.Entry node : file.nodes()) {
      if (!node.forward().isEmpty() && !forwards.containsKey(node.id())) {
        forwards.put(
            node.id(),
            new PortForward(
                node.forward(),
                file.file().resolveSibling(""),
                watchdog,
                () -> answersOrIsPaused(node.id()),
                PortForward.PATIENCE));
      }
    }
  }

  private boolean answersOrIsPaused(NodeId id) {
    RemoteNode node = nodes.get(id);
    return node != null
        && (node.answer().isPresent() || node.state() == RemoteReports.State.PAUSED);
  }

  /** A deployment with more nodes brings their addresses, and the commands that may run. */
  private void readFileIfChanged() {
    try {
      FileTime modified = Files.getLastModifiedTime(file.file());
      if (!modified.equals(fileModified)) {
        ClusterFile now = consent.allowedPart(ClusterFile.read(file.file()));
        fileModified = modified;
        if (now.cluster().equals(file.cluster())) {
          file = file.withNodes(now.nodes());
          nodes.forEach((id, node) -> now.entry(id).ifPresent(node::setEntry));
          openForwards();
        }
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(JoinedNodes.class).debug("the lab keeps the nodes that it knows", e);
    }
  }

  private void watch(ClusterFile.Entry entry) {
    RemoteNode node = new RemoteNode(context, entry);
    nodes.put(entry.id(), node);
    node.start();
  }

  private synchronized void answered(NodeId node, HelloResponse hello) {
    expiries.put(node, Instant.ofEpochMilli(hello.getCertificateExpiryMillis()));
    // The leader may be a member that the lab does not know yet.
    boolean informed =
        hello.getLeads()
            || (hello.getReady()
                && nodes.values().stream()
                    .flatMap(other -> other.answer().stream())
                    .noneMatch(HelloResponse::getLeads));
    if (!closed && informed && hello.getCommitIndex() >= followedIndex) {
      followedIndex = hello.getCommitIndex();
      readFileIfChanged();
      followMembers(hello);
    }
  }

  private void followMembers(HelloResponse leader) {
    SortedMap<NodeId, Address> now = Hellos.addresses(file, leader);
    Map<String, KnownMember> known =
        Maps.uniqueIndex(leader.getMembersList(), member -> member.getAddress().getNode());
    List<NodeId> voters = context.feed().view().voters();
    TreeMap<NodeId, NodeList.Member> members = new TreeMap<>();
    List<ClusterFile.Entry> added = new ArrayList<>();
    now.forEach((id, address) -> {
      KnownMember member = known.getOrDefault(id.name(), KnownMember.getDefaultInstance());
      var entry = file.entry(id).orElse(new ClusterFile.Entry(address, member.getZone(), "", ""));
      String zone = member.getZone().isEmpty() ? entry.zone() : member.getZone();
      members.put(
          id,
          new NodeList.Member(
              zone, Math.max(1, member.getGeneration()), voters.contains(id), false, false));
      if (!nodes.containsKey(id)) {
        added.add(entry);
      }
    });
    if (!members.equals(stateFile.nodeList().members())
        && members.size() <= ClusterFile.MAX_NODES) {
      stateFile.change(before -> new NodeList(members));
    }
    addresses.set(now.values());
    added.forEach(this::watch);
    added.forEach(entry -> context.timer().execute(() -> faults.extendLinksTo(entry.id())));
    for (NodeId left : List.copyOf(Sets.difference(nodes.keySet(), now.keySet()))) {
      Optional.ofNullable(nodes.remove(left)).ifPresent(RemoteNode::close);
      expiries.unload(left);
      context
          .labEvents()
          .report(Event.newBuilder().setNodeLeft(NodeLeft.newBuilder().setNode(left.name())));
    }
  }

  ClusterFile file() {
    return file;
  }

  /** Why the port of a node is not forwarded. */
  Optional<String> forwardProblem(NodeId node) {
    return Optional.ofNullable(forwards.get(node)).flatMap(PortForward::problem);
  }

  public FaultOwnership ownership() {
    return ownership;
  }

  /** In order of name. */
  Collection<RemoteNode> all() {
    return nodes.values();
  }

  RemoteNode node(NodeId id) {
    return Optional.ofNullable(nodes.get(id))
        .orElseThrow(() -> new UsageException("there is no " + id, "member lists all nodes"));
  }

  /** Throws a usage error unless the lab may act on the node's process now. */
  public void requireControl(NodeId id) {
    node(id).command().require();
    ownership.acquire();
  }

  private RemoteNode control(NodeId id) {
    requireControl(id);
    return node(id);
  }

  @Override
  public NodeHandle spawn(NodeId id) throws InterruptedException {
    RemoteNode node = control(id);
    node.spawn(ownership.leased(faults.config()).orElse(Orders.getDefaultInstance()));
    return new Handle(id, node.pid());
  }

  @Override
  public Optional<NodeHandle> process(NodeId id) {
    return Optional.ofNullable(nodes.get(id))
        .filter(node -> node.state() != RemoteReports.State.EXITED)
        .map(node -> new Handle(id, node.pid()));
  }

  @Override
  public void losePower(List<NodeId> ids) throws InterruptedException {
    List<RemoteNode> running =
        ids.stream()
            .map(this::control)
            .filter(node -> node.state() != RemoteReports.State.EXITED)
            .toList();
    atOnce(running, node -> node.end("kill", ExitReason.Kind.POWER_CUT));
  }

  private interface Action {
    void on(RemoteNode node) throws InterruptedException;
  }

  private static void atOnce(Collection<RemoteNode> some, Action action)
      throws InterruptedException {
    ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("node-command"));
    List<Callable<Boolean>> tasks = new ArrayList<>();
    some.forEach(node ->
        tasks.add(() -> {
          action.on(node);
          return true;
        }));
    try {
      for (Future<Boolean> task : threads.invokeAll(tasks)) {
        task.get();
      }
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(cause);
    } finally {
      threads.shutdownNow();
    }
  }

  @Override
  public PowerFailure powerCut(NodeId id) throws IOException, InterruptedException {
    return DiskTask.parsePowerFailure(control(id).command().lines(List.of(), "powerloss"));
  }

  @Override
  public List<DiskDamage.Place> corrupt(NodeId id, DiskDamage damage) throws InterruptedException {
    return DiskTask.parsePlaces(control(id).command().lines(DiskTask.describe(damage), "corrupt"));
  }

  @Override
  public boolean keepChunks(NodeId id) throws InterruptedException {
    var unused = control(id).command().lines(List.of(), "keep-chunks");
    return true;
  }

  @Override
  public void wipe(NodeId id) throws InterruptedException {
    var unused = control(id).command().lines(List.of(), "wipe");
  }

  @Override
  public void retire(NodeId id, long generation) throws InterruptedException {
    ClusterFile.Entry entry = file.entry(id).orElseThrow();
    var unused = new NodeCommand(entry, file.file().resolveSibling("")).lines(List.of(), "retire");
    OptionalWait.await(
        context.feed(),
        view -> view.node(id).isEmpty(),
        LEFT_TIMEOUT,
        "the lab itself reports that the node has left");
  }

  @Override
  public Duration startTimeout() {
    return RemoteReports.START_TIMEOUT;
  }

  @Override
  public void requireCertificate(NodeId node) {
    // The node checks its own.
  }

  @Override
  public CertificateExpiries expiries() {
    return expiries;
  }

  @Override
  public void awaitEvents(Duration atMost, Duration defer) {
    CompletableFuture<?>[] caughtUp =
        nodes.values().stream()
            .filter(node -> node.state() == RemoteReports.State.SERVING)
            .flatMap(node -> node.subscription().stream())
            .map(subscription -> subscription.caughtUp(atMost, Duration.ZERO))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(caughtUp)
        .completeOnTimeout(null, atMost.toNanos(), TimeUnit.NANOSECONDS)
        .join();
  }

  @Override
  public void restorePauses() {
    // The nodes are not in the process group of this terminal.
  }

  /** Ends this lab's faults. The nodes go on. */
  public void close() {
    synchronized (this) {
      closed = true;
    }
    boolean interrupted = Thread.interrupted();
    ownership.close();
    nodes.values().forEach(RemoteNode::close);
    try {
      atOnce(nodes.values(), RemoteNode::release);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    forwards.values().forEach(PortForward::close);
    addresses.close();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Handle implements NodeHandle {
    private final NodeId id;
    private final long pid;

    Handle(NodeId id, long pid) {
      this.id = id;
      this.pid = pid;
    }

    @Override
    public NodeId node() {
      return id;
    }

    @Override
    public long pid() {
      return pid;
    }

    @Override
    public void kill() throws InterruptedException {
      control(id).end("kill", ExitReason.Kind.KILLED);
    }

    @Override
    public void stop() throws InterruptedException {
      control(id).end("stop", ExitReason.Kind.STOPPED);
    }

    @Override
    public void pause() throws InterruptedException {
      control(id).setPaused(true);
    }

    @Override
    public void resume() throws InterruptedException {
      control(id).setPaused(false);
    }
  }
}
