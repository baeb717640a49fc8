// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import com.google.common.collect.Maps;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;
import sandstore.lab.cluster.control.OptionalWait;
import sandstore.lab.cluster.hosts.ClusterStartup;
import sandstore.lab.cluster.hosts.StartupListener;
import sandstore.lab.event.EventFeed;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Failure;
import sandstore.proto.HelloResponse;
import sandstore.proto.InitRequest;
import sandstore.proto.StandaloneServiceGrpc;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.error.Failures;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.FoundingRecord;
import sandstore.wire.standalone.Hellos;

/**
 * What only a joined cluster has: nodes that ran before the lab came, and go on after it leaves.
 */
public final class JoinedCluster {
  /** Nodes that were just started get this long to answer. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

  private static final Duration FIRST_ANSWER_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration STATE_TIMEOUT = Duration.ofSeconds(10);
  private static final long POLL_MILLIS = 50;

  private final JoinedNodes nodes;
  private final Channels channels;
  private final EventFeed feed;

  public JoinedCluster(JoinedNodes nodes, Channels channels, EventFeed feed) {
    this.nodes = nodes;
    this.channels = channels;
    this.feed = feed;
  }

  /**
   * Waits until the lab knows the state of each node that answers.
   *
   * @throws UsageException if neither a node nor a host answers
   */
  public void open(StartupListener progress) throws InterruptedException {
    nodes.start();
    boolean forwarded = file().nodes().stream().anyMatch(node -> !node.forward().isEmpty());
    pollAtMost(
        () -> hopeless() || (silent().size() < nodes.all().size() && !anyPending()),
        forwarded ? START_TIMEOUT : FIRST_ANSWER_TIMEOUT,
        progress);
    if (silent().size() == nodes.all().size()) {
      throw new UsageException(
          "no node of " + file().file() + " answers; " + firstProblem(),
          "the lab has joined nothing");
    }
    OptionalWait.await(
        feed,
        view ->
            view.nodes().size() >= nodes.all().size()
                && nodes.all().stream().allMatch(node -> isShown(node, view)),
        STATE_TIMEOUT,
        "the view shows a late node when it reports");
    nodes.ownership().tick();
    recordFounding();
  }

  /** The nodes keep such a record too, so a folder that the lab cannot write is no error. */
  private void recordFounding() {
    try {
      if (exists()) {
        FoundingRecord.beside(file()).write();
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(JoinedCluster.class)
          .info("failed to record that the cluster was founded", e);
    }
  }

  /** Whether the first question to a node, and then to its host, is still open. */
  private boolean anyPending() {
    return silent().stream().anyMatch(node -> node.problem().isEmpty());
  }

  private boolean hopeless() {
    return nodes.all().stream()
        .allMatch(node -> node.problem().filter(HelloProblem::lasting).isPresent());
  }

  private List<RemoteNode> silent() {
    return nodes.all().stream()
        .filter(node ->
            node.state() == RemoteReports.State.UNKNOWN
                || node.state() == RemoteReports.State.UNREACHABLE)
        .toList();
  }

  private String firstProblem() {
    return nodes.all().stream()
        .filter(node -> node.answer().isEmpty())
        .map(node ->
            node.entry().id()
                + ": "
                + nodes
                    .forwardProblem(node.entry().id())
                    .or(() -> node.problem().map(HelloProblem::text))
                    .orElse("it does not answer"))
        .findFirst()
        .orElse("");
  }

  private static boolean isShown(RemoteNode node, ClusterView view) {
    return node.state() != RemoteReports.State.SERVING
        || view.hasNode(node.entry().id(), ClusterStartup::hasReported);
  }

  /**
   * Reports progress until the condition holds or the time is over. Callers then read the state.
   */
  private void pollAtMost(BooleanSupplier done, Duration within, StartupListener progress)
      throws InterruptedException {
    long deadline = System.nanoTime() + within.toNanos();
    while (!done.getAsBoolean() && System.nanoTime() - deadline <= 0) {
      String silence = firstProblem();
      progress.onProgress(
          silence.isEmpty() ? ready().size() : answers().size(),
          nodes.all().size(),
          silence.isEmpty() ? "waiting for a leader" : silence);
      Thread.sleep(POLL_MILLIS);
    }
  }

  private boolean knowsWhetherFounded() {
    return wasFounded() || answers().size() == nodes.all().size();
  }

  private SortedMap<NodeId, HelloResponse> answers() {
    SortedMap<NodeId, HelloResponse> answers = new TreeMap<>();
    nodes
        .all()
        .forEach(node -> node.answer().ifPresent(hello -> answers.put(node.entry().id(), hello)));
    return answers;
  }

  /** Whether some node has an empty folder, and nothing shows that the cluster was founded. */
  public boolean needsInit() {
    return !wasFounded()
        && answers().values().stream().anyMatch(hello -> hello.getIncarnation() == 0);
  }

  private boolean wasFounded() {
    return answers().values().stream().anyMatch(Hellos::showsFounding)
        || FoundingRecord.beside(file()).exists();
  }

  /**
   * Founds the cluster, and waits until all nodes are ready. Every node must answer, because a
   * silent one could hold the data of this cluster. After an interrupt, the same call goes on.
   *
   * @throws UsageException if a node is silent, or the cluster was founded already
   */
  public void init(StartupListener progress) throws InterruptedException {

    pollAtMost(this::knowsWhetherFounded, START_TIMEOUT, progress);
    if (!knowsWhetherFounded()) {
      throw new UsageException(
          "init needs an answer from every node; " + firstProblem(), "nothing was changed");
    }
    if (exists()
        || feed.view().nodes().values().stream()
            .anyMatch(n -> n.process() == NodeView.Process.QUARANTINED)) {
      throw new UsageException(
          "the cluster exists already; nothing was changed",
          "an empty node joins by itself when there is a leader");
    }
    if (wasFounded()) {
      throw new UsageException(
          "the cluster exists already, but no node that answers has its data; nothing was changed",
          "start the other nodes, or put their folders back; for an empty store, lab deploy to a new folder");
    }
    InitRequest.Builder request = InitRequest.newBuilder();
    file()
        .nodes()
        .forEach(node ->
            request
                .addFoundersBuilder()
                .setZone(node.zone())
                .getAddressBuilder()
                .setNode(node.id().name()));
    boolean accepted = false;
    for (var node : answers().entrySet()) {
      accepted |= node.getValue().getIncarnation() > 0 || found(node.getKey(), request.build());
    }
    if (!accepted) {
      throw new UsageException(
          "the cluster exists already, on nodes that the file lacks; nothing was changed");
    }
    pollAtMost(() -> ready().size() == nodes.all().size(), START_TIMEOUT, progress);
    int ready = ready().size();
    recordFounding();
    if (ready < nodes.all().size()) {
      throw new UnknownOutcome(
          Failure.Code.TIMEOUT,
          "the cluster is founded, but only "
              + ready
              + " nodes are ready; they may be unable to reach each other; see logs");
    }
    OptionalWait.await(
        feed,
        view -> view.leader().isPresent() && view.unheard().isEmpty(),
        STATE_TIMEOUT,
        "all nodes are ready, and only the view is behind");
  }

  /** Like {@link #init}, but a cluster that exists is no error. */
  public void initIfNew(StartupListener progress) throws InterruptedException {
    pollAtMost(this::knowsWhetherFounded, START_TIMEOUT, progress);
    if (wasFounded()) {
      awaitStarted(Set.of(), progress);
    } else {
      init(progress);
    }
  }

  /**
   * Waits up to a minute until nodes that were just started are ready, unless all are empty.
   *
   * @param missing the nodes that could not be started
   */
  public void awaitStarted(Set<NodeId> missing, StartupListener progress)
      throws InterruptedException {
    pollAtMost(
        () -> {
          List<Optional<HelloResponse>> started =
              nodes.all().stream()
                  .filter(node -> !missing.contains(node.entry().id()))
                  .map(RemoteNode::answer)
                  .toList();
          return started.stream()
                  .allMatch(answer -> answer.filter(HelloResponse::getReady).isPresent())
              || started.stream()
                  .allMatch(answer -> answer.filter(JoinedCluster::waitsEmpty).isPresent());
        },
        START_TIMEOUT,
        progress);
    recordFounding();
  }

  /** A node that opens its data has no incarnation yet either, but it has a format. */
  private static boolean waitsEmpty(HelloResponse hello) {
    return hello.getIncarnation() == 0 && hello.getFormat() == 0;
  }

  private boolean exists() {
    return answers().values().stream().anyMatch(hello -> hello.getTerm() > 0);
  }

  /** Returns false if the node has seen an election. Then it joins by itself. */
  private boolean found(NodeId node, InitRequest request) {
    try {
      var unused =
          StandaloneServiceGrpc.newBlockingStub(channels.free(node))
              .withDeadlineAfter(STATE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
              .init(request);
      return true;
    } catch (StatusRuntimeException e) {
      StoreException failure = Failures.fromStatus(e, true);
      if (failure.code() != Failure.Code.BAD_REQUEST) {
        throw new UnknownOutcome(
            Failure.Code.UNREACHABLE,
            "init may have reached "
                + node
                + "; to complete it, run \"init\" again:  "
                + failure.failure().getMessage());
      }
      return false;
    }
  }

  /**
   * Waits until a started node is ready, as long as a leader and no fault promise that. A timeout
   * is no error: the node runs, and catches up later.
   */
  public void awaitReady(NodeId node) throws InterruptedException {
    pollAtMost(
        () -> {
          ClusterView view = feed.view();
          boolean hindered =
              view.leader().isEmpty()
                  || !view.faults().isEmpty()
                  || !view.heldMessages().rules().isEmpty()
                  || !view.hasNode(node, NodeView::alive);
          return hindered || ready().contains(node);
        },
        FIRST_ANSWER_TIMEOUT,
        (done, total, what) -> {});
  }

  public ClusterFile file() {
    return nodes.file();
  }

  /** The nodes that are members, hear the leader, and have caught up. */
  public List<NodeId> ready() {
    return List.copyOf(Maps.filterValues(answers(), HelloResponse::getReady).keySet());
  }

  /** Who holds the faults: {@code this lab}, the name of another lab, or empty. */
  public String faultHolder() {
    return nodes.ownership().holder();
  }

  /** Whether this lab has set faults, which end when it leaves. */
  public boolean hasOwnFaults() {
    return nodes.ownership().hasFaults();
  }

  /** How many milliseconds the wall clock of each node that answers is ahead of this machine's. */
  public SortedMap<NodeId, Long> clockOffsets() {
    SortedMap<NodeId, Long> offsets = new TreeMap<>();
    nodes.all().stream()
        .filter(node -> node.answer().isPresent())
        .forEach(node -> offsets.put(node.entry().id(), node.clock().wallMillis()));
    return offsets;
  }

  /** The format that the nodes use; 0 if none serves. */
  public int format() {
    return answers().values().stream().mapToInt(HelloResponse::getFormat).max().orElse(0);
  }

  /** The last lines of a node's text log, from its host. */
  public List<String> log(NodeId node, int lines) throws InterruptedException {
    return nodes.node(node).command().lines(List.of(), "log", Integer.toString(lines));
  }
}
