package sandstore.lab.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.client.Call;
import sandstore.client.StoreClient;
import sandstore.lab.cluster.clients.LabClients;
import sandstore.lab.cluster.clients.S3Access;
import sandstore.lab.cluster.clients.UnrecordedClient;
import sandstore.lab.cluster.clients.ValueClient;
import sandstore.lab.cluster.clock.ClockControl;
import sandstore.lab.cluster.clock.ClockStepper;
import sandstore.lab.cluster.control.ClusterParts;
import sandstore.lab.cluster.control.ClusterTimeWait;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.cluster.control.HomeFormat;
import sandstore.lab.cluster.control.NodeCalls;
import sandstore.lab.cluster.control.NodeEndpoints;
import sandstore.lab.cluster.faults.DiskCommands;
import sandstore.lab.cluster.faults.ForcedElection;
import sandstore.lab.cluster.faults.HeldMessages;
import sandstore.lab.cluster.faults.HiddenFaults;
import sandstore.lab.cluster.hosts.CertificateExpiries;
import sandstore.lab.cluster.hosts.NodeHosts;
import sandstore.lab.cluster.hosts.ProcessControl;
import sandstore.lab.cluster.hosts.StartupListener;
import sandstore.lab.cluster.joined.JoinedCluster;
import sandstore.lab.cluster.members.MembershipChanges;
import sandstore.lab.cluster.members.OperatorTurn;
import sandstore.lab.cluster.members.RecoveryState;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.cluster.state.NodeSelector;
import sandstore.lab.cluster.state.SiteLayout;
import sandstore.lab.cluster.state.StoredCluster;
import sandstore.lab.cluster.survey.ContentsSurvey;
import sandstore.lab.consent.ConsentStore;
import sandstore.lab.event.ClientEvents;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LocalEvents;
import sandstore.lab.event.ViewListeners;
import sandstore.lab.history.HistoryRecorder;
import sandstore.lab.process.LabHome;
import sandstore.lab.process.NodeSpawner;
import sandstore.lab.process.OrphanReaper;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EventFold;
import sandstore.lab.view.HeldMessagesView;
import sandstore.proto.Event;
import sandstore.proto.Orders;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.StoreException;
import sandstore.wire.Token;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.part.PartAdvisor;
import sandstore.wire.program.ProgramLauncher;
import sandstore.wire.program.Watchdog;
import sandstore.wire.settings.ElectionMode;
import sandstore.wire.settings.TopologyFeature;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.ResolvedAddresses;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;

/**
 * A running cluster. It creates, connects and closes the parts that act on the nodes and observe
 * them.
 *
 * <p>An action of a part returns when {@link #view} shows its effect. It throws {@link
 * sandstore.lab.syntax.UsageException} if it makes no sense now. All parts are thread-safe. An
 * interrupt ends the wait, but does not undo the action.
 */
public final class Cluster implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);
  private static final Duration DRY_RUN_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(1);

  /**
   * What a cluster starts with.
   *
   * @param fresh whether the home has no data yet
   * @param nodeCommand the program and arguments that start a node
   * @param ruleLauncher starts the nodes if they run a learner's rule
   */
  public record Config(
      LabHome home,
      StoredCluster stored,
      boolean fresh,
      NodeEndpoints endpoints,
      List<String> nodeCommand,
      Optional<ProgramLauncher> ruleLauncher,
      StartMode start,
      ElectionMode elections) {}

  private final LabHome home;
  private final ClusterClock clock;
  private final ClockControl clockControl;
  private final ClusterStateFile stateFile;
  private final ScheduledExecutorService timer;
  private final EventFeed feed;
  private final LocalEvents labEvents;
  private final Channels channels;
  private final LabClients clients;
  private final Supplier<S3Access> s3Factory;
  private volatile @Nullable S3Access s3;
  private final FaultPublisher faults;
  private final Watchdog watchdog;
  private final ClusterMode mode;
  private final NodeHosts processes;
  private final ProcessControl control;
  private final DiskCommands disks;
  private final MembershipChanges membershipChanges;
  private final OperatorTurn operatorTurn;
  private final HiddenFaults hiddenFaults;
  private final RecoveryState recovery;
  private final AdminStateReporter adminState;
  private final ContentsSurvey survey;
  private final HistoryRecorder recorder = new HistoryRecorder();
  private final TypedTexts typedTexts;
  private final ClusterResources resources = new ClusterResources();

  private final boolean fresh;
  private boolean closed;

  private Cluster(
      Config config,
      Token token,
      ClusterClock clock,
      ClusterStateFile stateFile,
      Function<ClusterParts, ClusterMode> modeFactory,
      ViewListeners listeners,
      AtomicLong unknownOutcomes)
      throws IOException {
    home = config.home();
    this.clock = clock;
    NodeEndpoints endpoints = config.endpoints();
    fresh = config.fresh();
    this.stateFile = stateFile;
    typedTexts = new TypedTexts(LabHome.privateFile(home.root(), "typed-texts"), fresh);
    timer = Executors.newSingleThreadScheduledExecutor(new DaemonThreads("lab-timer"));
    feed = new EventFeed(ClusterView.EMPTY, this::fold, listeners, typedTexts::contains);
    labEvents = new LocalEvents(NodeId.LAB, feed);
    channels = new Channels(NodeId.LAB, token, new LinkGate(clock), RpcTap.SILENT, endpoints.tls());
    survey = new ContentsSurvey(feed, labEvents, new NodeCalls(channels));
    clockControl = new ClockControl(clock, feed, labEvents, new NodeCalls(channels));
    var clientEvents = new ClientEvents(new LocalEvents(NodeId.CLIENT, feed), unknownOutcomes);
    clients =
        new LabClients(
            NodeId.CLIENT,
            token,
            endpoints.tls(),
            clock,
            clientEvents,
            this::nodes,
            stateFile.spec());
    faults =
        new FaultPublisher(
            stateFile.format(),
            stateFile::sites,
            stateFile::copyCounts,
            feed,
            labEvents,
            this::applyFaults,
            timer);
    s3Factory =
        () -> new S3Access(token, endpoints.tls(), clock, feed, stateFile, faults, recorder);
    watchdog = Watchdog.start();
    mode =
        modeFactory.apply(
            new ClusterParts(stateFile, channels, feed, labEvents, timer, faults, watchdog));
    processes = mode.hosts();
    processes.expiries().load(NodeId.LAB);
    control = new ProcessControl(processes, feed, faults, labEvents);
    disks = new DiskCommands(processes, control, stateFile, feed, labEvents);
    membershipChanges =
        new MembershipChanges(
            control, processes, home, stateFile, faults, feed, new NodeCalls(channels), labEvents);
    operatorTurn = new OperatorTurn(new ClusterTimeWait(feed, clock), this::settle);
    hiddenFaults = new HiddenFaults(faults, processes, disks, feed, labEvents);
    recovery = new RecoveryState(home, stateFile, faults, labEvents);
    adminState = new AdminStateReporter(stateFile, mode, recovery, labEvents);
  }

  private ClusterView fold(ClusterView view, Event event) {
    recorder.accept(event);
    survey.onEvent(event);
    return EventFold.fold(view, event);
  }

  /**
   * Kills the processes that an earlier lab left on this home, and starts the cluster. After a
   * failure or an interrupt, no node runs.
   */
  public static Cluster up(
      Config config, ViewListeners listeners, AtomicLong unknownOutcomes, StartupListener progress)
      throws IOException, InterruptedException {
    LabHome home = config.home();
    OrphanReaper reaper = new OrphanReaper(home);
    reaper.reap();
    Token token = home.token();
    var stateFile = new ClusterStateFile(home::clusterFile, config.stored());
    Function<ClusterParts, ClusterMode> local =
        parts -> {
          var spawner =
              new NodeSpawner(
                  home, config.nodeCommand(), config.ruleLauncher(), parts.watchdog(), reaper);
          return new LocalMode(
              home, config.endpoints(), spawner, config.start(), config.elections(), parts);
        };
    ClusterClock clock = LocalClock.create(home);
    try {
      return new Cluster(config, token, clock, stateFile, local, listeners, unknownOutcomes)
          .open(progress);
    } catch (IOException | RuntimeException e) {
      LocalClock.remove(clock, home);
      throw e;
    }
  }

  /**
   * Joins a cluster whose nodes run without a lab. It changes nothing there, and nothing of it is
   * stored in the home.
   */
  public static Cluster join(
      LabHome home,
      ClusterFile file,
      ViewListeners listeners,
      AtomicLong unknownOutcomes,
      StartupListener progress)
      throws IOException, InterruptedException {
    ResolvedAddresses.shortenDnsCache();
    var endpoints = new NodeEndpoints(NodeEndpoints.LOOPBACK.host(), Optional.of(file.keys()));
    var unused = endpoints.tls(); // refuses a bad certificate before a thread starts
    Config config =
        new Config(
            home,
            StoredCluster.of(file),
            false,
            endpoints,
            List.of(),
            Optional.empty(),
            StartMode.SERVING,
            ElectionMode.AUTOMATIC);
    new OrphanReaper(home).reap();
    var stateFile = new ClusterStateFile(null, config.stored());
    var consent = new ConsentStore(home.root());
    ClusterFile allowed = consent.allowedPart(file);
    return new Cluster(
            config,
            file.token(),
            ClusterClock.REAL,
            stateFile,
            parts -> new JoinedMode(allowed, consent, parts),
            listeners,
            unknownOutcomes)
        .open(progress);
  }

  private ClusterMode.Controls controls() {
    return new ClusterMode.Controls(control, membershipChanges, recovery, clients.own());
  }

  private Cluster open(StartupListener progress) throws IOException, InterruptedException {
    try {
      adminState.reportIfChanged();
      mode.open(controls(), progress);
      // Certificates also grow old while no command runs.
      var unused =
          PeriodicTask.withFixedDelay(timer, adminState::reportIfChanged, 1, 1, TimeUnit.MINUTES);
      survey.readOnceIfSmall();
      return this;
    } catch (Throwable e) {
      close();
      throw e;
    }
  }

  /** Empty if the nodes are the lab's own. */
  public Optional<JoinedCluster> joined() {
    return mode.joined();
  }

  /** Whether a learner's program is the Raft of this cluster. */
  public boolean hasOwnRaft() {
    return stateFile.hasOwnRaft();
  }

  private void applyFaults(Orders config) {
    channels.follow(AddressBook.of(config.getAddressesList()));
    clients.apply(config);
    if (s3 != null) {
      s3.clients.apply(config);
    }
    mode.publish(config);
  }

  /** The clock of the nodes and of the lab's clients. A joined cluster has real time. */
  public ClusterClock clock() {
    return clock;
  }

  public ClusterSpec spec() {
    return stateFile.spec();
  }

  /** Stores other settings of the sites in the home, and applies them. */
  public void setSites(SiteLayout layout) throws InterruptedException {
    stateFile.setSites(layout);
    faults.publishLayout();
  }

  /** How many copies a chunk without a policy should have; can be more than there are nodes. */
  public int copies() {
    return stateFile.copies();
  }

  /** Stores a higher number of copies in the home, and sends it to the nodes. */
  public void raiseCopies(int copies) throws InterruptedException {
    stateFile.setCopies(Math.max(copies, stateFile.copies()));
    faults.publishLayout();
  }

  /** Decides which operations the home allows. */
  public HomeFormat format() {
    return new HomeFormat(stateFile, faults);
  }

  /** Resolves words such as {@code leader} against the current view. */
  public NodeSelector selector() {
    return new NodeSelector(stateFile.nodeList(), view());
  }

  /** The current members, running or not, sorted. */
  public List<NodeId> nodes() {
    return stateFile.nodeList().nodes();
  }

  /** Whether the node must rejoin as a new generation. */
  public boolean isWiped(NodeId node) {
    return stateFile.nodeList().member(node).wiped();
  }

  /** Whether the node's join was interrupted. {@link #start} completes it, also if it runs. */
  public boolean isJoining(NodeId node) {
    return stateFile.nodeList().member(node).isJoining();
  }

  public String zoneOf(NodeId node) {
    return stateFile.nodeList().zoneOf(node);
  }

  /** Adds and removes nodes, and transfers leadership. */
  public MembershipChanges membershipChanges() {
    return membershipChanges;
  }

  /** Orders the changes of operators. */
  public OperatorTurn operatorTurn() {
    return operatorTurn;
  }

  /** What the home holds for a forced recovery. */
  public RecoveryState recovery() {
    return recovery;
  }

  /** Injects faults that the view does not show. */
  public HiddenFaults hiddenFaults() {
    return hiddenFaults;
  }

  /** Kills, stops, pauses and resumes nodes. */
  public ProcessControl processes() {
    return control;
  }

  /** Damages and wipes disks. */
  public DiskCommands disks() {
    return disks;
  }

  /** Changes link rules, node rules, hold rules and repair settings. */
  public FaultPublisher faults() {
    return faults;
  }

  /** Makes nodes start an election. */
  public ForcedElection elections() {
    return new ForcedElection(stateFile.spec(), control, feed, calls());
  }

  /**
   * Starts an exited node with its data, and waits until the view shows it. A wiped node rejoins as
   * a new generation, which needs a majority.
   */
  public void start(NodeId node) throws InterruptedException {
    mode.start(controls(), node);
  }

  /** Stops and runs the clock. Not for a joined cluster. */
  public ClockControl clockControl() {
    return clockControl;
  }

  /** See {@link ClockStepper#step}. */
  public ClockStepper.Outcome stepClock(Optional<HeldMessagesView.Held> picked, boolean brief)
      throws InterruptedException {
    return new ClockStepper(clock, clockControl, feed, heldMessages(), this::settle)
        .step(picked, brief);
  }

  /** Delivers, drops and duplicates held messages. */
  public HeldMessages heldMessages() {
    return new HeldMessages(
        feed,
        calls(),
        holder -> (holder.equals(NodeId.S3) ? s3().clients : clients).messageHolds());
  }

  /** Reads the files and chunks for the views. */
  public ContentsSurvey survey() {
    return survey;
  }

  /** Calls a node directly. */
  public NodeCalls calls() {
    return new NodeCalls(channels);
  }

  /** Waits until the view satisfies the condition. */
  public boolean await(Predicate<ClusterView> condition, Duration within)
      throws InterruptedException {
    return feed.await(condition, within);
  }

  /** Like {@link #await}, with a limit in cluster time. */
  public boolean awaitInClusterTime(Predicate<ClusterView> condition, Duration within)
      throws InterruptedException {
    return new ClusterTimeWait(feed, clock).await(condition, within);
  }

  public ClusterView view() {
    return feed.view();
  }

  /** Waits until the view has all events so far, except those of nodes that do not answer. */
  public void settle() {
    try {
      processes.awaitEvents(NodeHosts.CATCH_UP_TIMEOUT, Duration.ZERO);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the caller continues with the current view
    }
    adminState.reportIfChanged();
    settleOwnEvents();
  }

  /** Waits until the view has all events that the lab itself has reported. It asks no node. */
  public void settleOwnEvents() {
    feed.settle(SETTLE_TIMEOUT);
  }

  /** Fetches the deferred events of an idle cluster, and keeps all events live for some seconds. */
  public void keepLive() {
    feed.keepLive();
  }

  /** Records the file operations of the lab's clients and workloads since the start. */
  public HistoryRecorder recorder() {
    return recorder;
  }

  /** The contents that are not private. */
  public TypedTexts typedTexts() {
    return typedTexts;
  }

  /** Whether the cluster started without data. */
  public boolean fresh() {
    return fresh;
  }

  /** The last events, in the lab's order. */
  public EventLog events() {
    return feed.log();
  }

  /** Reports events of the lab itself, such as verdicts and notes. */
  public LocalEvents labEvents() {
    return labEvents;
  }

  /**
   * The cluster's one resource of this class. It is created at first use, and closed before the
   * nodes stop.
   */
  public <T> T resource(Class<T> kind, Function<Cluster, T> factory) {
    return resources.of(kind, () -> factory.apply(this));
  }

  /** The lab's own client, named {@code client} in link rules. */
  public StoreClient client() {
    return clients.own();
  }

  /** The lab's own client of a leaderless cluster. */
  public ValueClient values() {
    return clients.values();
  }

  /** Lets all clients of this lab ask a learner's parts. */
  public void consult(PartAdvisor advisor) {
    synchronized (faults) {
      clients.consult(advisor);
      if (s3 != null) {
        s3.clients.consult(advisor);
      }
    }
  }

  /** The learner's parts. */
  public PartAdvisor parts() {
    return clients.parts();
  }

  /** See {@link LabClients#observer}. */
  public StoreClient observer() {
    return clients.observer();
  }

  /**
   * Prepares {@link #client} for its first write, unless there is a fault or a node is down. Across
   * sites, its many calls would take too long.
   *
   * @param wanted false ends the dry run early
   */
  public void prepareFirstWrite(BooleanSupplier wanted) {
    Orders config = faults.config();
    try {
      int rules = config.getRulesCount() + config.getHoldsCount() + config.getNodeRulesCount();
      if (rules == 0
          && spec().has(TopologyFeature.CHUNKS)
          && spec().sites().isEmpty()
          && view().running().size() == nodes().size()) {
        clients.own().prepare(new Call(Optional.empty(), DRY_RUN_TIMEOUT, false), wanted);
      }
    } catch (StoreException e) {
      LOG.info("the first write is not prepared: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The client and the events of the S3 server. The first call creates them. */
  public S3Access s3() {
    synchronized (faults) { // so that the client misses no configuration
      if (s3 == null) {
        s3 = s3Factory.get();
        s3.clients.consult(parts());
        if (closed) {
          s3.close();
        }
      }
      return s3;
    }
  }

  /** Opens another client, for load. The caller must close it. */
  public UnrecordedClient openClient(String name) {
    return clients.open(name, faults.config());
  }

  /**
   * Stops all nodes with SIGTERM, and with SIGKILL after 5 s. In a joined cluster, it only ends
   * this lab's faults.
   */
  @Override
  public void close() {
    clockControl.close();
    LocalClock.resume(clock);
    survey.close();
    resources.close();
    clients.close();
    synchronized (faults) {
      closed = true;
    }
    if (s3 != null) {
      s3.close();
    }
    mode.close();
    try {
      watchdog.close();
      feed.finish();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      channels.close();
      timer.shutdownNow();
      LocalClock.remove(clock, home);
    }
  }

  /** When the certificates of the running processes expire. */
  public CertificateExpiries certificates() {
    return processes.expiries();
  }
}
