// SPDX-License-Identifier: Apache-2.0
package sandstore.node;

import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.leaderless.ReplicaNode;
import sandstore.leaderless.ReplicaStart;
import sandstore.leaderless.VersionText;
import sandstore.node.disk.NoFsyncDisk;
import sandstore.node.journal.JournalEvents;
import sandstore.node.journal.QuarantinedException;
import sandstore.node.leaderless.HighWaterMark;
import sandstore.node.leaderless.ReplicaLoop;
import sandstore.node.leaderless.ValueEndpoint;
import sandstore.node.leaderless.VersionFile;
import sandstore.node.membership.HeartbeatSchedule;
import sandstore.node.membership.Membership;
import sandstore.node.service.NodeEngine;
import sandstore.proto.ChunkRefusal;
import sandstore.proto.ClusterServiceGrpc;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.NodeState;
import sandstore.proto.Quarantined;
import sandstore.proto.QuorumSettings;
import sandstore.proto.ReplicaReport;
import sandstore.proto.ReplicaServiceGrpc;
import sandstore.proto.ReplicaTotals;
import sandstore.proto.Role;
import sandstore.proto.ValueServiceGrpc;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.clock.ClockScheduler;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.file.HomeFile;
import sandstore.wire.server.DataConnectionListener;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.transport.PeriodicTask;

/** A node of the topology {@code leaderless}: its file of versions, its loop, and their timers. */
final class LeaderlessEngine implements NodeEngine {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderlessEngine.class);

  private final NodeBase base;
  private final Membership membership;
  private final ValueEndpoint endpoint = new ValueEndpoint(this::serving);
  private @Nullable ReplicaLoop loop;
  private Quarantined damage = Quarantined.getDefaultInstance();

  LeaderlessEngine(NodeBase base) throws IOException {
    this.base = base;
    NodeSettings settings = base.settings();
    var heartbeat =
        new HeartbeatContent(
            settings,
            base.disk().disk(),
            base.disk().incarnation(),
            ChunkRefusal::getDefaultInstance);
    NodeNetwork network = base.network();
    membership =
        base.parts()
            .add(
                new Membership(
                    settings,
                    network.channels(),
                    base.events(),
                    heartbeat,
                    network.peerActivity(),
                    HeartbeatSchedule.PLAIN));
    try {
      loop = base.parts().add(open());
    } catch (QuarantinedException e) {
      LOG.error("quarantined", e);
      String what = e.what().equals(HighWaterMark.OLDER_COPY) ? e.what() : VersionFile.FOLDER;
      Event.Builder event = JournalEvents.quarantined(what, String.valueOf(e.getMessage()));
      damage = event.getQuarantined();
      base.events().report(event);
    }
  }

  private ReplicaLoop open() throws IOException {
    NodeSettings settings = base.settings();
    NoFsyncDisk disk = base.disk().disk();
    boolean first = settings.generation() == 1 && base.disk().incarnation() == 1;
    if (!settings.fresh() && !disk.exists(settings.folder().resolve(VersionFile.FOLDER))) {
      throw new QuarantinedException(VersionFile.FOLDER, "its folder of versions is gone");
    }
    Path markFile =
        settings
            .tokenFile()
            .resolveSibling(HomeFile.PRIVATE_FOLDER)
            .resolve(settings.node() + ".stored");
    var mark =
        base.parts()
            .add(
                new HighWaterMark(
                    base.disk().systemDisk(), markFile, () -> !disk.hasSkippedForces()));
    VersionFile file =
        base.parts().add(new VersionFile(disk, settings.folder(), settings.generation(), mark));
    var start =
        new ReplicaStart(
            VersionText.actor(
                settings.node(),
                settings.generation(),
                base.disk().incarnation(),
                first ? 0 : new SecureRandom().nextLong()),
            file.recover(settings.fresh()),
            settings.generation() > 1 && !file.isCaughtUp());
    var around =
        new ReplicaLoop.Surroundings(
            base.network().channels(),
            base.faults(),
            membership,
            base.wallClock(),
            settings.timing().electionTimeout(),
            this::freeBytes,
            base.health().observing(base.events()),
            base.halt());
    return new ReplicaLoop(around, file, start);
  }

  private long freeBytes() {
    try {
      return base.disk().disk().usableBytes(base.settings().folder());
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private ReplicaLoop serving() {
    if (loop == null) {
      throw new DefiniteFailure(Failure.Code.UNREACHABLE, "it is quarantined");
    }
    return loop;
  }

  @Override
  public List<ServerServiceDefinition> services(DataConnectionListener dataListener) {
    return endpoint.services();
  }

  @Override
  public Set<String> nonBlockingMethods() {
    return Set.of(
        ValueServiceGrpc.SERVICE_NAME,
        ReplicaServiceGrpc.SERVICE_NAME,
        ClusterServiceGrpc.getHeartbeatMethod().getFullMethodName());
  }

  @Override
  public void start() {
    membership.start();
    if (loop == null) {
      return;
    }
    ReplicaLoop running = loop;
    running.start();
    ClockScheduler timer = base.clock().newScheduler("replica-timers");
    base.parts().add(timer::shutdownNow);
    long period = base.settings().timing().electionTimeout().toMillis();
    Future<?> handoff = every(timer, period / 2, () -> running.execute(ReplicaNode::handOff));
    Future<?> trees = every(timer, 2 * period, () -> running.execute(ReplicaNode::compareTrees));
    var _ = every(timer, period, () -> running.execute(ReplicaNode::sweepTombstones));
    var _ = every(timer, period, () -> base.checkSpace(() -> 0));
    base.parts().add(base.clock().addTimers(() -> timers(running.report(), handoff, trees)));
  }

  private static Future<?> every(ClockScheduler timer, long millis, Runnable task) {
    return PeriodicTask.withFixedDelay(timer, task, millis, millis, TimeUnit.MILLISECONDS);
  }

  /** The timers that have work to do. */
  private List<NamedTimer> timers(ReplicaReport report, Future<?> handoff, Future<?> trees) {
    QuorumSettings settings = base.faults().quorum();
    List<NamedTimer> timers = new ArrayList<>();
    for (ReplicaTotals.Peer peer : report.getTotals().getPeersList()) {
      if (peer.getHints() > 0 && !settings.getHintsOff()) {
        timers.add(
            new NamedTimer(
                NamedTimer.Kind.HANDOFF, peer.getNode(), ClockScheduler.dueNanos(handoff)));
      }
    }
    if (!settings.getAntiEntropyOff()) {
      timers.add(new NamedTimer(NamedTimer.Kind.ANTI_ENTROPY, "", ClockScheduler.dueNanos(trees)));
    }
    return timers;
  }

  @Override
  public void describe(NodeState.Builder state) {
    if (loop != null) {
      state.setRole(Role.REPLICA).setReplica(loop.report());
    } else {
      state.addQuarantines(damage).addQuarantined(damage.getWhat() + ": " + damage.getReason());
    }
  }

  @Override
  public Membership membership() {
    return membership;
  }
}
