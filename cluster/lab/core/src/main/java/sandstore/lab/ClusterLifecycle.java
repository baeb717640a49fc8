package sandstore.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.StartMode;
import sandstore.lab.cluster.control.NodeEndpoints;
import sandstore.lab.cluster.hosts.StartupListener;
import sandstore.lab.cluster.joined.JoinedCluster;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.cluster.state.StoredCluster;
import sandstore.lab.event.ViewListeners;
import sandstore.lab.process.HomeInUseException;
import sandstore.lab.process.LabHome;
import sandstore.lab.process.NodeSpawner;
import sandstore.lab.process.OrphanReaper;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.error.FileErrors;
import sandstore.wire.settings.OwnRaftSettings;
import sandstore.wire.standalone.ClusterFile;

/** Starts, stops and resets the cluster of one home. At most one cluster is up. Thread-safe. */
public final class ClusterLifecycle {
  private final LabSettings settings;
  private final ViewListeners listeners;
  private final Jobs jobs;
  private final LabHome home;
  private final AtomicLong unknownOutcomes = new AtomicLong();
  private volatile @Nullable Cluster cluster;

  /** The thread inside {@link #up}. */
  private volatile @Nullable Thread starting;

  ClusterLifecycle(LabSettings settings, ViewListeners listeners, Jobs jobs) {
    this.settings = settings;
    this.listeners = listeners;
    this.jobs = jobs;
    try {
      home = LabHome.open(settings.home());
    } catch (HomeInUseException e) {
      throw new UsageException(
          e.getMessage() + " (process " + e.holder() + ")",
          "lab attach (same --home) joins it; another --home DIR has a cluster of its own");
    } catch (IOException e) {
      throw new UsageException(
          "cannot write to " + settings.home() + ": " + FileErrors.describe(e),
          "choose another folder: --home DIR");
    }
  }

  public LabHome home() {
    return home;
  }

  /** The cluster that is up. */
  public Optional<Cluster> cluster() {
    return Optional.ofNullable(cluster);
  }

  /**
   * The cluster that is up.
   *
   * @throws UsageException if none is up
   */
  public Cluster requireCluster() {
    return cluster().orElseThrow(() -> new UsageException("no cluster is up", howToStart()));
  }

  /** Advice for a lab without a running cluster. It names the stored cluster, if there is one. */
  public String howToStart() {
    try {
      return storedCluster()
          .map(stored -> "start it again: " + stored.restartLine())
          .orElse("start one: up raft --nodes 3");
    } catch (UsageException damaged) {
      return String.valueOf(damaged.getMessage()); // advice must not make its command fail
    }
  }

  /** The number of operations of the lab's client that ended with an unknown outcome. */
  long unknownOutcomes() {
    return unknownOutcomes.get();
  }

  /** The cluster whose data is in the home, up or not. */
  public Optional<ClusterSpec> stored() {
    return storedCluster().map(StoredCluster::spec);
  }

  /** Whether the home has the data of a cluster, even a damaged one. */
  boolean hasData() {
    return home.isInPlace() && Files.exists(home.clusterFile());
  }

  /** The unique id of that cluster. */
  public Optional<String> storedId() {
    return storedCluster().map(StoredCluster::cluster);
  }

  /** The id of the joined cluster, or else that of the stored one. */
  public Optional<String> currentId() {
    return joined().map(other -> other.file().cluster()).or(this::storedId);
  }

  private Optional<StoredCluster> storedCluster() {
    try {
      return StoredCluster.read(home.clusterFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a cluster on loopback, with the default compiler flags. */
  public Cluster up(ClusterSpec spec, StartupListener progress) throws InterruptedException {
    return up(
        spec,
        NodeEndpoints.LOOPBACK,
        CompilerFlags.DEFAULT,
        StartMode.SERVING,
        Optional.empty(),
        progress);
  }

  /**
   * Starts a cluster, with the data of the home if there is any. Returns when a leader (primary,
   * single node) serves. After a failure, no node runs. Endpoints and flags may differ at each
   * start.
   *
   * @throws UsageException if a cluster is up, or the data does not fit the specification
   * @throws sandstore.wire.DefiniteFailure if the cluster did not start
   */
  public synchronized Cluster up(
      ClusterSpec spec,
      NodeEndpoints endpoints,
      CompilerFlags compiler,
      StartMode mode,
      Optional<OwnRaftSettings> ownRaft,
      StartupListener progress)
      throws InterruptedException {
    requireDown();
    Optional<StoredCluster> before = storedCluster();
    before.ifPresent(other -> other.requireRaft(ownRaft.isPresent(), settings.home()));
    before.ifPresent(other -> other.requireCompatible(spec, settings.home()));
    StoredCluster stored =
        before.orElseGet(() -> StoredCluster.fresh(spec)).withSpec(spec).upgraded();
    List<String> flags = new ArrayList<>(compiler.addTo(settings.nodeFlags(), spec.nodes()));
    if (ownRaft.isPresent()) {
      stored = stored.forOwnRaft();
      flags.add(ownRaft.get().flag());
    }
    List<String> command = NodeSpawner.nodeCommand(settings.java(), flags, settings.classPath());
    try {
      if (before.isEmpty()) {
        for (NodeId node : stored.nodeList().nodes()) {
          home.nodes().requireUsable(node);
        }
      }
      return start(
          new Cluster.Config(
              home,
              stored,
              before.isEmpty(),
              endpoints,
              command,
              Optional.of(settings.programs()).filter(_ -> settings.nodesRunRule()),
              mode,
              settings.elections()),
          progress);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Joins a cluster that runs without a lab. {@link #down} leaves it.
   *
   * @throws UsageException if a cluster is up, or no node answers
   */
  public synchronized Cluster join(ClusterFile file, StartupListener progress)
      throws IOException, InterruptedException {
    requireDown();
    starting = Thread.currentThread();
    try {
      Cluster joined = Cluster.join(home, file, listeners, unknownOutcomes, progress);
      cluster = joined;
      return joined;
    } finally {
      starting = null;
    }
  }

  /** Throws a usage error if a cluster is up. */
  public void requireDown() {
    if (cluster != null) {
      throw new UsageException(
          "a cluster is up already",
          joined().isPresent() ? "down leaves it" : "down takes it down");
    }
  }

  /** The joined cluster, if the lab has joined one. */
  public Optional<JoinedCluster> joined() {
    return cluster().flatMap(Cluster::joined);
  }

  /** Whether the next {@code up} raises the format of the home. */
  public boolean upgradesHome() {
    return storedCluster()
        .filter(stored -> stored.upgraded().format() != stored.format())
        .isPresent();
  }

  private Cluster start(Cluster.Config config, StartupListener progress)
      throws IOException, InterruptedException {
    config.stored().write(home.clusterFile());
    starting = Thread.currentThread();
    try {
      Cluster started = Cluster.up(config, listeners, unknownOutcomes, progress);
      cluster = started;
      return started;
    } finally {
      starting = null;
      if (cluster == null && config.fresh()) {
        home.nodes().removeAll();
      }
    }
  }

  /**
   * Cancels all jobs and stops the cluster. Its data stays.
   *
   * @throws UsageException if none is up
   */
  public synchronized void down() {
    Cluster up = cluster;
    if (up == null) {
      throw new UsageException("no cluster is up", "");
    }
    cluster = null;
    jobs.cancelAll();
    up.close();
  }

  /**
   * Deletes the data of the cluster.
   *
   * @return the deleted cluster; empty if there was none
   * @throws UsageException if a cluster is up
   */
  public synchronized Optional<ClusterSpec> reset() throws IOException, InterruptedException {
    if (joined().isPresent()) {
      throw new UsageException("reset never deletes a joined cluster", "down leaves it");
    }
    if (cluster != null) {
      throw new UsageException("a cluster is up", "down first");
    }
    Optional<ClusterSpec> removed = stored();
    new OrphanReaper(home).reap();
    home.nodes().removeAll();
    return removed;
  }

  void interruptStart() {
    Optional.ofNullable(starting).ifPresent(Thread::interrupt);
  }

  /** Stops the cluster and unlocks the home. */
  synchronized void close() {
    try (home) {
      if (cluster != null) {
        down();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
