package sandstore.lab.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.lab.Lab;
import sandstore.lab.chaos.invariant.InvariantMonitor;
import sandstore.lab.chaos.nemesis.Schedule;
import sandstore.lab.chaos.nemesis.SchedulePlayer;
import sandstore.lab.chaos.nemesis.StepResult;
import sandstore.lab.chaos.workload.RunningWorkload;
import sandstore.lab.chaos.workload.Workload;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.syntax.UsageException;

/** The workloads, the nemesis and the invariant monitor of one cluster. Thread-safe. */
public final class ChaosSession implements AutoCloseable {
  private static final double DEFAULT_SLACK = 1;

  private final Lab lab;
  private final Cluster cluster;
  private final List<RunningWorkload> loads = new ArrayList<>();
  private @Nullable SchedulePlayer player;
  private @Nullable InvariantMonitor monitor;

  private ChaosSession(Lab lab, Cluster cluster) {
    this.lab = lab;
    this.cluster = cluster;
  }

  /** The session of a running cluster. It closes with the cluster. */
  public static ChaosSession of(Lab lab, Cluster cluster) {
    return cluster.resource(ChaosSession.class, c -> new ChaosSession(lab, c));
  }

  /** The invariant monitor. The first call starts it. */
  public InvariantMonitor monitor() {
    return monitor(DEFAULT_SLACK);
  }

  /**
   * The invariant monitor. The first call starts it.
   *
   * @param slack factor for the time limits of invariants; ignored if the monitor already runs
   */
  public synchronized InvariantMonitor monitor(double slack) {
    if (monitor == null) {
      monitor = new InvariantMonitor(lab, cluster, slack);
    }
    return monitor;
  }

  /**
   * Starts a workload in a new folder. If {@code /registers} is taken, the run and its folder get a
   * number: {@code registers-2}.
   *
   * @throws sandstore.wire.StoreException if its folder could not be made
   */
  public RunningWorkload start(Workload workload, RunningWorkload.Plan plan)
      throws InterruptedException {
    InvariantMonitor current = monitor();
    var load = RunningWorkload.start(cluster, workload, plan, current::observe);
    synchronized (this) {
      loads.add(load);
    }
    current.setWriting(true);
    return load;
  }

  /** All workloads since {@code up}, oldest first. */
  public synchronized List<RunningWorkload> loads() {
    return List.copyOf(loads);
  }

  /** The workloads that run now. */
  public List<RunningWorkload> running() {
    return loads().stream().filter(RunningWorkload::running).toList();
  }

  /** Stops these running workloads, and waits for their final reads. */
  public void stop(List<RunningWorkload> stopping) throws InterruptedException {
    if (stopping.containsAll(running())) {
      monitor().setWriting(false); // only the final reads remain
    }
    for (RunningWorkload load : stopping) {
      load.stop();
    }
  }

  /**
   * Starts a schedule, and the invariant monitor if it does not run yet.
   *
   * @throws UsageException if another schedule is running
   */
  public synchronized SchedulePlayer play(Schedule schedule, Consumer<StepResult> listener) {
    requireNoNemesis();
    monitor();
    player = new SchedulePlayer(lab, cluster, schedule, listener);
    return player;
  }

  synchronized void requireNoNemesis() {
    if (player != null && player.running()) {
      throw new UsageException("a nemesis is running", "nemesis stop ends it");
    }
  }

  /** The player of the latest schedule. */
  public synchronized Optional<SchedulePlayer> player() {
    return Optional.ofNullable(player);
  }

  @Override
  public synchronized void close() {
    loads.forEach(RunningWorkload::close);
    if (player != null) {
      player.close();
    }
    if (monitor != null) {
      monitor.close();
    }
  }
}
