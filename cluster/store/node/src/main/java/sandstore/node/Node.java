package sandstore.node;

import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.disk.RingFile;
import sandstore.node.disk.SystemDisk;
import sandstore.node.fault.ActiveFaultConfig;
import sandstore.node.fault.NodeClock;
import sandstore.node.journal.Journal;
import sandstore.node.journal.ReadLease;
import sandstore.node.journal.UnsafeSwitches;
import sandstore.node.membership.Membership;
import sandstore.node.membership.SlowNodeTracker;
import sandstore.node.membership.StallDetector;
import sandstore.node.metrics.CallMeter;
import sandstore.node.metrics.Metrics;
import sandstore.node.metrics.NodeHealth;
import sandstore.node.observe.Breakpoints;
import sandstore.node.observe.EventPublisher;
import sandstore.node.observe.EventReporter;
import sandstore.node.observe.EventTextLog;
import sandstore.node.placement.ClusterCopies;
import sandstore.node.placement.PartPlacement;
import sandstore.node.placement.PlacementPolicy;
import sandstore.node.repair.FencingIndex;
import sandstore.node.repair.RepairExecutor;
import sandstore.node.repair.RepairOrder;
import sandstore.node.repair.RepairScheduler;
import sandstore.node.repair.ReplicaDifferences;
import sandstore.node.service.AdminEndpoint;
import sandstore.node.service.ChunkEndpoint;
import sandstore.node.service.ClusterEndpoint;
import sandstore.node.service.Consultations;
import sandstore.node.service.FaultEndpoint;
import sandstore.node.service.FileEndpoint;
import sandstore.node.service.MemberEndpoint;
import sandstore.node.service.MetadataEndpoint;
import sandstore.node.service.NamespaceAccess;
import sandstore.node.service.ObserveEndpoint;
import sandstore.node.service.RepairEndpoint;
import sandstore.node.service.UploadPlanner;
import sandstore.proto.NodeRule;
import sandstore.proto.NodeState;
import sandstore.wire.Channels;
import sandstore.wire.HeldRpc;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.Tls;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.server.DataConnectionListener;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.transport.DaemonThreads;

/**
 * A running node. The constructor creates its parts in the order in which they depend on each
 * other: disk, events, network, chunks, metadata, repair. Then the server starts. {@link #close}
 * ends the parts in the reverse order.
 */
public final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  private final NodeSettings settings;
  private final Operator operator;
  private final long pid;
  private final OpenParts parts;
  private final NodeDisk nodeDisk;
  private final ClusterClock clock;
  private final NodeClock wallClock = new NodeClock();
  private final EventPublisher publisher;
  private final NodeNetwork network;
  private final ActiveFaultConfig faults;
  private final ReplicaDifferences differences;
  private final NodeHealth health;
  private final ChunkStore chunks;
  private final NodeMetadata metadata;
  private final SlowNodeTracker slowWriters;
  private final Consultations consultations = new Consultations();
  private final PlacementPolicy placement;
  private final ClusterCopies copies;
  private final RepairScheduler scheduler;
  private volatile int port;

  /**
   * Starts a node. Returns when it answers calls.
   *
   * @param fatal ends the process; called when the node could break a guarantee if it continued
   * @throws IOException the folder belongs to another node, is in use, or cannot be read
   */
  public static Node start(NodeSettings settings, Runnable fatal) throws IOException {
    return start(settings, fatal, Operator.LAB);
  }

  /** Like {@link #start(NodeSettings, Runnable)}, also for a node without a lab. */
  public static Node start(NodeSettings settings, Runnable fatal, Operator operator)
      throws IOException {
    var runtime = new NodeRuntime(new SystemDisk(), ProcessHandle.current().pid(), fatal);
    return start(settings, runtime, operator, new OpenParts());
  }

  static Node start(NodeSettings settings, NodeRuntime runtime, Operator operator, OpenParts parts)
      throws IOException {
    try {
      Node node = new Node(settings, runtime, operator, parts);
      node.start();
      return node;
    } catch (IOException | RuntimeException e) {
      parts.close();
      throw e;
    }
  }

  private Node(NodeSettings settings, NodeRuntime runtime, Operator operator, OpenParts parts)
      throws IOException {
    this.pid = runtime.pid();
    this.operator = operator;
    this.settings = settings;
    this.parts = parts;
    settings.listenAddress().check(); // refuses an unprotected address before any file is touched
    Tls tls = Tls.of(settings.listenAddress().credentials());
    nodeDisk = NodeDisk.open(settings, runtime.disk(), parts);
    clock = parts.add(operator.openClock(settings));
    var breakpoints = new Breakpoints(clock, settings.node());
    RingFile ring =
        parts.addOutput(
            RingFile.open(settings.folder().resolve("events.log"), RingFile.DEFAULT_BYTES));
    publisher =
        parts.addOutput(
            new EventPublisher(settings.node(), nodeDisk.incarnation(), ring, wallClock));
    EventReporter reporter = breakpoints.observing(new EventTextLog(publisher));
    network = NodeNetwork.open(settings, tls, clock, reporter, parts);
    faults =
        new ActiveFaultConfig(
            settings.node(),
            network.linkGate(),
            network.channels(),
            nodeDisk.faultyDisk(),
            nodeDisk.disk(),
            wallClock,
            reporter);
    operator.configure(faults, nodeDisk.faultConfig());
    differences = new ReplicaDifferences(settings.node(), clock);
    health =
        new NodeHealth(
            runtime.disk(),
            settings.folder(),
            ChunkStore.RESERVED_BYTES + settings.chunkSize(),
            clock);
    EventReporter storageReporter = health.observing(differences.observing(reporter));
    EventReporter chunkReporter =
        event -> {
          if (event.hasChunkTrashed()) {
            checkSpace(); // first, so that no view shows a deleted chunk on a disk that it filled
          }
          storageReporter.report(event);
        };
    chunks =
        ChunkStore.open(
            nodeDisk.disk(), settings.folder().resolve("chunks"), chunkReporter, clock::nanos);
    metadata =
        NodeMetadata.open(
            settings,
            breakpoints,
            nodeDisk,
            network,
            chunks,
            storageReporter,
            new ApplySideEffects(settings.node(), reporter, chunks, differences),
            () -> {
              operator.beforeHalt(health.lastFailure());
              runtime.fatal().run();
            },
            parts);
    slowWriters = new SlowNodeTracker(reporter, network.channels()::sites, clock);
    placement =
        new PartPlacement(
            PlacementPolicy.named(settings.placement()),
            consultations,
            node -> metadata.journal().readLocal().namespace().replicaCounts().chunksOn(node));
    metadata.membership().consult(consultations);
    copies = new ClusterCopies(settings.replicas(), settings.minReplicas(), faults::copies);
    scheduler =
        new RepairScheduler(
            settings,
            metadata.journal(),
            metadata.membership(),
            placement,
            RepairOrder.FEWEST_COPIES.unlessPart(consultations),
            chunks,
            differences,
            network.channels(),
            breakpoints.observing(health.observing(publisher)),
            faults::repair,
            copies);
  }

  private void start() throws IOException {
    Journal journal = metadata.journal();
    ExecutorService handlers = Executors.newCachedThreadPool(new DaemonThreads("handler"));
    parts.addOutput(handlers::shutdownNow);
    DataConnectionListener dataListener =
        parts.addOutput(
            DataConnectionListener.open(settings.node(), network.token(), network.tls()));
    port =
        new NodeServer(settings, network, handlers, dataListener, operator.allowsOtherPort())
            .start(journal, operator.services(services(dataListener)), parts);
    parts.add(journal); // closed before the server, so that it can answer its last requests
    metadata.membership().start();
    parts.add(StallDetector.start(settings.timing().suspectAfter(), new EventTextLog(publisher)));
    checkSpace();
    parts
        .add(scheduler)
        .start(() -> {
          checkSpace();
          slowWriters.review();
        });
    publisher.onActivity(scheduler::wake);
    if (journal.group().isPresent() && !settings.manual()) {
      parts.add(new ReplicaRegistration(settings.node(), metadata, clock)).start();
      if (!network.channels().sites().isEmpty()) {
        parts.add(new LeaderReturn(metadata, network.channels(), faults::chosenTerm)).start();
      }
    }
    LOG.info("{} listens on {}, incarnation {}", settings.node(), port, incarnation());
  }

  private List<ServerServiceDefinition> services(DataConnectionListener dataListener)
      throws IOException {
    NodeId self = settings.node();
    Channels channels = network.channels();
    Journal journal = metadata.journal();
    UnsafeSwitches switches = new UnsafeSwitches(journal);
    Membership membership = metadata.membership();
    FencingIndex fencing = new FencingIndex(nodeDisk.disk(), settings.folder().resolve("fence"));
    ReadLease lease = new ReadLease(wallClock, settings.timing().electionTimeout());
    faults.listen(rule -> switchOffChecks(rule, switches, fencing, lease));
    faults.listen(rule -> metadata.setStarting(faults.isStarting()));
    faults.listen(rule -> chunks.limitWrites(rule.getDiskLimit()));

    NamespaceAccess access =
        new NamespaceAccess(self, switches, wallClock, faults::format, channels::sites);
    CallMeter meter = new CallMeter();
    List<BindableService> services =
        List.of(
            new FileEndpoint(
                new UploadPlanner(
                    settings.chunkSize(),
                    copies,
                    access,
                    membership::members,
                    slowWriters::slowForPlan,
                    placement),
                membership,
                slowWriters,
                scheduler,
                channels,
                chunks,
                publisher),
            new MetadataEndpoint(access),
            new ChunkEndpoint(self, chunks, channels, dataListener),
            new RepairEndpoint(
                scheduler,
                new RepairExecutor(self, chunks, journal, channels, fencing),
                differences),
            new ClusterEndpoint(settings, membership, journal),
            new MemberEndpoint(access, membership, scheduler),
            new FaultEndpoint(
                sent -> operator.obey(faults, sent),
                journal,
                network.linkGate().holds(),
                channels,
                consultations),
            new ObserveEndpoint(publisher, this::state, journal, chunks.states()),
            new AdminEndpoint(
                new Metrics(
                    self, meter, nodeDisk.timedDisk(), health, this::state, chunks::diskBytes)));
    return Stream.concat(
            journal.services().stream(), services.stream().map(BindableService::bindService))
        .map(service -> ServerInterceptors.intercept(service, meter))
        .toList();
  }

  /** Switches off the safety checks that the fault configuration names. */
  private void switchOffChecks(
      NodeRule rule, UnsafeSwitches switches, FencingIndex fencing, ReadLease lease) {
    switches.useLease(rule.getUnsafeReadindex() ? lease : null);
    metadata.journal().disablePreVote(rule.getUnsafePrevote());
    metadata.membership().acceptLostState(rule.getUnsafeIdentity());
    NodeMetadata.obey(metadata.journal(), rule);
    switches.disableChecks(rule.getUnsafeReads(), rule.getUnsafeDedup());
    metadata.journal().disableFencing(rule.getUnsafeFencing());
    fencing.disable(rule.getUnsafeFencing());
    chunks.skipChecksums(rule.getUnsafeChecksum());
  }

  /** Reports it if the real or the injected limit of the disk is reached, or has room again. */
  private void checkSpace() {
    health.checkDisk(chunks::trashBytes, new EventTextLog(publisher));
    faults.checkSpace(ChunkStore.RESERVED_BYTES, chunks::trashBytes);
  }

  /** The state of this node, from which the lab builds its view of the cluster. */
  private NodeState state() {
    LinkGate linkGate = network.linkGate();
    NodeState.Builder state =
        NodeState.newBuilder()
            .setTopology(settings.topology())
            .setZone(settings.zoneOf(settings.node()))
            .setElectionTimeoutMillis(
                settings.manual() ? 0 : settings.timing().electionTimeout().toMillis())
            .setPid(pid)
            .setDiskFull(health.isDiskFull())
            .setPort(port)
            .setOrdersVersion(faults.version())
            .addAllHeld(linkGate.holds().list().stream().map(HeldRpc::toProto).toList())
            .addAllMembers(metadata.membership().members())
            .addAllSlow(slowWriters.known().stream().map(NodeId::name).toList());
    chunks.describe(state);
    metadata.journal().describe(state);
    scheduler.describe(state);
    return state.build();
  }

  /** The node's log and namespace. */
  public Journal journal() {
    return metadata.journal();
  }

  /** The members that the node knows. */
  public Membership membership() {
    return metadata.membership();
  }

  public int port() {
    return port;
  }

  /** How often the node was started on this folder. */
  public long incarnation() {
    return nodeDisk.incarnation();
  }

  /** Ends the node. Everything that it has acknowledged is on disk. */
  @Override
  public void close() {
    parts.close();
  }
}
