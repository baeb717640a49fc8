package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.journal.JournalContext;
import sandstore.node.journal.QuarantinedException;
import sandstore.node.metadata.MemberTable;
import sandstore.proto.Claim;
import sandstore.proto.ElectionClaims;
import sandstore.proto.HeartbeatRequest;
import sandstore.proto.PeerStart;
import sandstore.proto.SavedHistory;
import sandstore.proto.VouchRequest;
import sandstore.proto.VouchResponse;
import sandstore.proto.VouchResponse.Comparison;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.settings.NodeSettings;

/**
 * Keeps nodes with different histories apart. A folder from a backup can form a majority with a
 * node that was down, and no node of that majority can know it. So the difference shows only when a
 * node with the first history returns.
 *
 * <ul>
 *   <li>A node refuses Raft's requests from a peer with another history. So neither votes for the
 *       other, and neither changes the other's log.
 *   <li>A node stops for good if such a peer leads, and a majority confirms that. Until then, it is
 *       not known which history goes on.
 *   <li>An objection of such a peer does not count, or a minority could stop the majority.
 * </ul>
 *
 * <p>Thread-safe.
 */
final class HistoryCheck {
  private static final String WHAT = QuarantinedException.HISTORY;

  private static final Logger LOG = LoggerFactory.getLogger(HistoryCheck.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long PAUSE_MILLIS = 500;

  /** The running peer whose history is checked. */
  interface Peer {
    /** The current term. It may wait for the disk. */
    long term();

    /** The member table after all entries of the log. */
    MemberTable members();

    /** Completes normally if this node leads, and a majority confirms it. */
    CompletableFuture<?> confirmLeadership();

    /** Leaves Raft for good. */
    void quarantine(QuarantinedException reason);
  }

  /** A peer with another history. {@code leader} is null unless it has sent a leader's request. */
  private record Suspect(String difference, @Nullable PeerId leader) {}

  private final NodeSettings settings;
  private final Channels channels;
  private final Executor executor;
  private final Peer self;
  private final HistoryTracker tracker = new HistoryTracker();
  private final PeerStarts starts = new PeerStarts();
  private final HistoryFile file;
  private final QuarantineFile quarantineFile;
  private final Map<NodeId, Suspect> suspects = new ConcurrentHashMap<>();
  private final Set<NodeId> reported = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> objectors = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean asking = new AtomicBoolean();
  private volatile Claim claim = Claim.getDefaultInstance();
  private volatile boolean disabled;
  private boolean stopped; // guarded by this

  HistoryCheck(
      JournalContext context, Path folder, Channels channels, Executor executor, Peer self) {
    this.settings = context.settings();
    this.channels = channels;
    this.executor = executor;
    this.self = self;

    this.file = new HistoryFile(context.disk(), folder, this::saved, executor);
    this.quarantineFile = new QuarantineFile(context.disk(), folder);
    channels.intercept(new HistoryField(tracker::history, this::claimsFor));
  }

  private ElectionClaims claimsFor(String voter) {
    return ElectionClaims.newBuilder().setCandidate(claim).setVoter(starts.of(voter)).build();
  }

  private SavedHistory saved() {

    LogHistory history = tracker.history();
    return SavedHistory.newBuilder()
        .setHistory(history.toProto())
        .addAllPeers(starts.all())
        .build();
  }

  HistoryTracker tracker() {
    return tracker;
  }

  /** Switches the checks off or on. While they are off, nodes may lose state and go on. */
  void disable(boolean off) {
    disabled = off;
    if (off) {
      starts.clear();
    }
  }

  /**
   * Loads the history, and asks the peers whether this node has lost state.
   *
   * @throws QuarantinedException if they say so, now or at an earlier start
   */
  void start(RaftFiles files, Claim started) throws IOException {
    claim = started;
    QuarantinedException earlier = quarantineFile.read();
    if (earlier != null) {
      if (!disabled || earlier.what().equals(WHAT)) {
        throw earlier;
      }
      quarantineFile.delete();
    }
    SavedHistory saved = file.read();
    tracker.load(LogHistory.of(saved.getHistory()), files.log(), files.snapshots().newest());
    files.logStorage().track(tracker, files.snapshots()::newest);
    if (!disabled) {
      saved.getPeersList().forEach(starts::record);
    }
    VouchResponse objection =
        settings.fresh() ? null : RejoinCheck.ask(channels, settings, request());
    if (objection != null) {
      var refusal = new QuarantinedException("peer", objection.getObjection());
      if (objection.getLostState() && !disabled) {
        remember(refusal);
      }
      throw refusal;
    }
    file.open();
  }

  private VouchRequest request() {
    var request = VouchRequest.newBuilder().setNode(settings.node().name()).setClaim(claim);
    return (disabled ? request : request.setHistory(tracker.history().toProto())).build();
  }

  private void remember(QuarantinedException reason) {
    try {
      quarantineFile.write(reason);
    } catch (IOException e) {
      LOG.error("failed to record the quarantine; the peers must refuse the next start again", e);
    }
  }

  /** Records that an entry is committed. */
  void onCommit(long index, long term) {
    tracker.onCommit(index, term);
    file.saveSoon();
  }

  /** Records the start of the peer that sent this heartbeat. */
  void onHeartbeat(HeartbeatRequest state) {
    if (state.hasClaim() && !disabled) {
      var start = PeerStart.newBuilder().setNode(state.getNode()).setClaim(state.getClaim());
      start.setMetaVersion(state.getMetaVersion()).setDurableIndex(state.getDurableIndex());
      starts.record(start.build());
      file.saveSoon();
    }
  }

  /** Says why Raft must not get this request. Returns null if it may. */
  @Nullable String refusal(NodeId from, Message request) {
    LogHistory theirs = HistoryField.of(request);
    if (!disabled) {
      LogHistory own = tracker.history();
      String difference = own.differenceFrom(theirs);
      if (difference == null) {
        difference = new RequestCheck(own, self::term).difference(request);
      }
      if (difference != null) {
        suspect(from, new Suspect(difference, leaderOf(request)));
        return "the histories differ: " + difference;
      }
      if (request instanceof RequestVoteRequest) {
        return lostState(from, HistoryField.claimsOf(request));
      }
    }
    if (request instanceof InstallSnapshotRequest) {
      tracker.onSnapshotOffer(theirs);
    }
    return null;
  }

  /**
   * Keeps an older folder out of an election. Its {@link RejoinCheck} has missed the peer that
   * remembers, if that peer started later.
   */
  private @Nullable String lostState(NodeId candidate, ElectionClaims claims) {
    String own = PeerStarts.rejectionReason(claim, claims.getVoter());
    if (own != null) {
      executor.execute(() -> stop(new QuarantinedException("peer", own)));
      return own;
    }
    return claims.hasCandidate()
        ? starts.rejectionReason(candidate.name(), claims.getCandidate())
        : null;
  }

  private synchronized void stop(QuarantinedException reason) {
    if (!stopped) {
      stopped = true;
      remember(reason);
      self.quarantine(reason);
    }
  }

  private static @Nullable PeerId leaderOf(Message request) {
    if (request instanceof AppendEntriesRequest append) {
      return PeerId.parsePeer(append.getServerId());
    }
    return request instanceof InstallSnapshotRequest install
        ? PeerId.parsePeer(install.getServerId())
        : null;
  }

  private void suspect(NodeId peer, Suspect suspect) {
    suspects.put(peer, suspect);
    if (reported.add(peer)) {
      LOG.warn("{} has another history than this node: {}", peer, suspect.difference());
    }
    if (asking.compareAndSet(false, true)) {
      executor.execute(this::askWhoLeads);
    }
  }

  /** Stops this node if a leader has another history. Each further refusal repeats the question. */
  private void askWhoLeads() {
    Map<NodeId, Suspect> known = Map.copyOf(suspects);
    known.forEach(suspects::remove);
    Set<NodeId> peers = new HashSet<>(settings.others());
    peers.addAll(known.keySet());
    RejoinCheck.askEach(channels, peers, request(), TIMEOUT)
        .forEach((peer, answer) -> {
          var unused = answer.thenAcceptAsync(said -> judge(peer, said, known.get(peer)), executor);
        });
    var unusedTimer =
        channels.clock().schedule(() -> asking.set(false), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void judge(NodeId peer, VouchResponse answer, @Nullable Suspect suspect) {
    PeerId leader = suspect == null ? null : suspect.leader();
    if (answer.getComparison() == Comparison.DIFFERS_AND_LEADS) {
      giveWay(peer, answer.getGeneration(), answer.getDifference());
    } else if (answer.getComparison() == Comparison.NOT_COMPARED
        && suspect != null
        && leader != null) {
      giveWay(peer, leader.getPort(), suspect.difference()); // its request is all there is
    }
  }

  /** Members that a forced recovery gave up may lead each other, but they stop no other node. */
  private void giveWay(NodeId leader, long generation, String difference) {
    if (!disabled && !self.members().hasEnded(leader, generation)) {
      String reason = "the majority, led by " + leader + ", has another history than this node: ";
      stop(new QuarantinedException(WHAT, reason + difference));
    }
  }

  /**
   * Answers a peer that asks whether it may take part. Blocks.
   *
   * @param objection from the log and the replication; null if there is none
   */
  VouchResponse vouch(VouchRequest request, @Nullable String objection) {
    NodeId peer = new NodeId(request.getNode());
    var answer = VouchResponse.newBuilder().setGeneration(settings.generation());
    boolean ended = self.members().hasEnded(peer, request.getClaim().getGeneration());
    if (request.hasHistory() && !disabled) {
      String difference = tracker.history().differenceFrom(LogHistory.of(request.getHistory()));
      if (difference != null && !ended) {
        suspect(peer, new Suspect(difference, null));
        Comparison found = leads() ? Comparison.DIFFERS_AND_LEADS : Comparison.DIFFERS;
        return answer.setComparison(found).setDifference(difference).build();
      }
      answer.setComparison(Comparison.NO_DIFFERENCE);
    }
    String reason =
        objection != null ? objection : starts.rejectionReason(peer.name(), request.getClaim());
    return reason == null
        ? answer.build()
        : answer.setObjection(reason).setLostState(!ended).build();
  }

  private boolean leads() {
    return self.confirmLeadership().handle((confirmed, failure) -> failure == null).join();
  }

  /**
   * Runs {@code halt} after a peer's objection, unless that peer has another history. An older
   * folder then stays out at later starts, too.
   */
  void onObjection(NodeId peer, QuarantinedException reason, Runnable halt) {
    if (!objectors.add(peer)) {
      return;
    }
    var answer = RejoinCheck.askEach(channels, List.of(peer), request(), TIMEOUT).get(peer);
    var unused =
        Objects.requireNonNull(answer)
            .whenCompleteAsync(
                (said, silence) -> {
                  if (said == null || said.getDifference().isEmpty()) {
                    if (said != null && said.getLostState() && !disabled) {
                      remember(reason);
                    }
                    halt.run();
                  } else {
                    suspect(peer, new Suspect(said.getDifference(), null));
                  }
                  objectors.remove(peer);
                },
                executor);
  }

  /** Saves what this node knows. */
  void close() {
    file.close();
  }
}
