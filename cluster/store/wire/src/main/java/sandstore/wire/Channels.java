package sandstore.wire;

import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Address;
import sandstore.proto.ChunkCrossed;
import sandstore.proto.Failure;
import sandstore.proto.FaultServiceGrpc;
import sandstore.proto.ReleaseRequest;
import sandstore.proto.RpcDetail;
import sandstore.wire.clock.ClockRegistration;
import sandstore.wire.clock.ClockScheduler;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.NamedTimer;
import sandstore.wire.clock.RealTime;
import sandstore.wire.data.DataConnection;
import sandstore.wire.data.DataConnectionHandshake;
import sandstore.wire.data.DataConnectionPool;
import sandstore.wire.multiplex.MultiplexedChannel;
import sandstore.wire.transport.ActivityPoll;
import sandstore.wire.transport.CallDeadline;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.EventLoops;
import sandstore.wire.transport.Keepalive;

/**
 * The connections of one process to the nodes, by node name. When the address book gives a node a
 * new port, the next call goes there.
 *
 * <p>After a failed connect, gRPC backs off for up to two minutes. A lab restarts nodes often, so
 * this class resets the backoff ten times a second while a connection fails.
 */
public final class Channels implements AutoCloseable {
  /**
   * If this system property is true, new connections use no multiplexed stream and no data
   * connection. It serves to measure their gain.
   */
  public static final String PLAIN_GRPC = "sandstore.plainGrpc";

  /** Largest message; chunks are streamed in smaller frames. */
  public static final int MAX_MESSAGE_BYTES = 4 << 20;

  private static final long RESET_MILLIS = 100;
  private static final long FLUSH_MILLIS = 2_000;

  /** A host that is gone refuses nothing. After this time, calls to it fail at once. */
  private static final int CONNECT_MILLIS = 3_000;

  private final NodeId self;
  private final Token token;
  private final LinkGate gate;
  private final RpcTap tap;
  private final Tls tls;
  private final Keepalive keepalive;
  private final Map<NodeId, Connection> connections = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer;
  private final ClockScheduler timeoutTimer;
  private final ClusterTimeouts clusterTimeouts;
  private final Map<Long, NamedTimer> timeouts = new ConcurrentHashMap<>();
  private final ClockRegistration listedTimeouts;
  private final ActivityPoll backoffResets;
  private volatile AddressBook book = AddressBook.EMPTY;
  private volatile boolean closed;
  private volatile List<ClientInterceptor> interceptors = List.of();
  private volatile Consumer<NodeId> connectListener = peer -> {};

  /** Creates channels without TLS, for loopback. */
  public Channels(NodeId self, Token token, LinkGate gate, RpcTap tap) {
    this(self, token, gate, tap, Tls.NONE);
  }

  public Channels(NodeId self, Token token, LinkGate gate, RpcTap tap, Tls tls) {
    this(self, token, gate, tap, tls, Keepalive.STANDARD);
  }

  @RealTime("a node can be restarted while the clock is stopped")
  public Channels(
      NodeId self, Token token, LinkGate gate, RpcTap tap, Tls tls, Keepalive keepalive) {
    this.keepalive = keepalive;
    this.tls = tls;
    this.self = self;
    this.token = token;
    this.gate = gate;
    this.tap = tap;
    this.timer = Executors.newSingleThreadScheduledExecutor(new DaemonThreads("reconnect"));
    this.backoffResets = new ActivityPoll(timer, RESET_MILLIS, 1, this::resetBackoff);
    this.timeoutTimer = gate.clock().newScheduler("call-timeouts");
    this.clusterTimeouts = new ClusterTimeouts(timeoutTimer);
    this.listedTimeouts = gate.clock().addTimers(timeouts::values);
  }

  private record Connection(
      Address address,
      ManagedChannel channel,
      Channel gated,
      DataConnectionPool pool,
      RoutineTraffic routine) {
    boolean isFailing() {
      return channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE;
    }

    void close() {
      pool.close();
      channel.shutdownNow();
    }
  }

  /** Uses these addresses from the next call on, and closes connections to old addresses. */
  public void follow(AddressBook newBook) {
    book = newBook;
    closeIf((node, connection) -> !connection.address().equals(newBook.of(node)));
  }

  /**
   * Makes the next call to each peer try to connect, also if the last attempt has just failed. Call
   * it before a message that is sent only once.
   */
  public void forgetFailedConnects() {
    closeIf((node, connection) -> connection.isFailing());
  }

  private void closeIf(BiPredicate<NodeId, Connection> outdated) {
    connections.forEach((node, connection) -> {
      if (outdated.test(node, connection) && connections.remove(node, connection)) {
        connection.close();
      }
    });
  }

  /**
   * Sets the callback for each connection that becomes ready. It must not block. The store does not
   * use this method, but released programs may.
   */
  public void onConnect(Consumer<NodeId> listener) {
    connectListener = listener;
  }

  /** Sets the interceptor that sees each later call of {@link #to} before the rules do. */
  public void intercept(ClientInterceptor interceptor) {
    interceptors = List.of(interceptor);
  }

  /** The name of this process in link rules. */
  public NodeId self() {
    return self;
  }

  /** Where this process and the others are now. Empty in a program outside the lab. */
  public SiteMap sites() {
    return gate.rules().sites();
  }

  /** The clock of the timeouts, and of the messages that wait. */
  public ClusterClock clock() {
    return gate.clock();
  }

  /** Whether a message may be held: by a rule, or because the clock is stopped or slow. */
  public boolean hasHolds() {
    return hasHoldRules() || !clock().state().isNormal();
  }

  /** Whether the lab may hold a chunk, or its acknowledgement, between two nodes. */
  public boolean holdsChains() {
    return gate.holds().rules().concernCallsOfNodes("WriteChunk");
  }

  /** Whether there is a hold rule of any kind. */
  public boolean hasHoldRules() {
    return !gate.holds().rules().isEmpty();
  }

  public LinkBandwidth bandwidth() {
    return gate.bandwidth;
  }

  /** Reports chunk bytes that this process has sent or received, if they went to another site. */
  public void reportTransfer(NodeId from, NodeId to, long bytes) {
    SiteMap sites = sites();
    if (bytes > 0 && sites.areApart(from, to)) {
      tap.crossed(
          ChunkCrossed.newBuilder()
              .setFrom(sites.siteOf(from))
              .setTo(sites.siteOf(to))
              .setBytes(bytes)
              .build());
    }
  }

  public AddressBook book() {
    return book;
  }

  /**
   * Returns a channel that applies the link and hold rules and reports its calls to the tap. If the
   * node has no address, starting a call throws a definite failure as a {@code
   * StatusRuntimeException}, also on an asynchronous stub. Its messages wait for a stopped clock,
   * and the remaining time of a deadline counts as cluster time.
   */
  public Channel to(NodeId peer) {
    return ClientInterceptors.intercept(new GatedChannel(peer), interceptors);
  }

  /**
   * Returns a channel that neither a rule nor the clock affects. The lab sends its own commands on
   * it.
   */
  public Channel free(NodeId peer) {
    return new PeerChannel(peer, Connection::channel);
  }

  /**
   * Like {@link #free}, but with deadlines in cluster time, for a command that awaits the cluster's
   * work.
   */
  public Channel control(NodeId peer) {
    return new PeerChannel(peer, c -> ClientInterceptors.intercept(c.channel(), clusterTimeouts));
  }

  /** Returns a deadline in cluster time, for calls of {@link #to} and {@link #control}. */
  public Deadline deadlineAfter(Duration timeout) {
    return CallDeadline.after(clock(), timeout.toNanos());
  }

  /**
   * Borrows a data connection for one call. Release it after the call.
   *
   * @return null if none is available. The gRPC frames then carry the data
   */
  public @Nullable DataConnection conduit(NodeId peer) {
    Connection c = connection(peer);
    // A host that is gone refuses nothing, so an attempt to connect would delay the call.
    return c == null || (tls.isEnabled() && c.channel().getState(false) != ConnectivityState.READY)
        ? null
        : c.pool().borrow();
  }

  /** Like {@link #conduit}, but returns null instead of opening a connection. It never blocks. */
  public @Nullable DataConnection idleDataConnection(NodeId peer) {
    Connection c = connection(peer);
    return c == null ? null : c.pool().borrowIdle();
  }

  /** Lets the hold rules and the clock hold a call before it reaches its link. */
  private final class GatedChannel extends Channel implements HoldableCall.Route {
    private final NodeId peer;

    GatedChannel(NodeId peer) {
      this.peer = peer;
    }

    @Override
    public <A, B> ClientCall<A, B> newCall(MethodDescriptor<A, B> method, CallOptions options) {
      Link link = new Link(self, peer);
      HoldRules rules = gate.holds().rules();
      boolean byRule =
          !rules.isEmpty() && (rules.mayHold(link, false) || rules.mayHold(link.reversed(), true));
      if ((byRule || gate.holds().waitsForClock()) && connection(peer) != null) {
        CallOptions held =
            byRule ? options.withOption(MultiplexedChannel.OWN_STREAM, true) : options;
        return new HoldableCall<>(gate, link, tap, method, held, this);
      }
      return createCall(method, inClusterTime(options));
    }

    private CallOptions inClusterTime(CallOptions options) {
      Deadline deadline = options.getDeadline();
      return deadline == null || !clock().isControllable()
          ? options
          : options.withDeadline(
              CallDeadline.after(clock(), deadline.timeRemaining(TimeUnit.NANOSECONDS)));
    }

    @Override
    public <A, B> ClientCall<A, B> createCall(MethodDescriptor<A, B> method, CallOptions options) {
      return new PeerChannel(peer, Connection::gated).newCall(method, options);
    }

    @Override
    public boolean isDown() {
      return closed || book.of(peer) == null;
    }

    @Override
    public ClockWait clockWait(RpcTap.Rpc rpc, Object request, RpcDetail detail) {
      Connection c = connection(peer);
      return c == null ? ClockWait.NONE : c.routine().ofRequest(rpc, request, detail);
    }

    /** Makes an empty call. Its reply flushes the headers that the peer has buffered. */
    @Override
    public void flush(Runnable then) {
      try {
        FaultServiceGrpc.newFutureStub(free(peer))
            .withDeadlineAfter(FLUSH_MILLIS, TimeUnit.MILLISECONDS)
            .release(ReleaseRequest.getDefaultInstance())
            .addListener(then, MoreExecutors.directExecutor());
      } catch (RuntimeException unreachable) {
        then.run();
      }
    }

    @Override
    public String authority() {
      return peer.name();
    }
  }

  /** Resolves the address of the peer for each call. */
  private final class PeerChannel extends Channel {
    private final NodeId peer;
    private final Function<Connection, Channel> transport;

    PeerChannel(NodeId peer, Function<Connection, Channel> transport) {
      this.peer = peer;
      this.transport = transport;
    }

    @Override
    public <A, B> ClientCall<A, B> newCall(MethodDescriptor<A, B> method, CallOptions options) {
      Connection c = connection(peer);
      if (c == null) {
        String message = peer + " is not up";
        throw new DefiniteFailure(Failure.Code.UNREACHABLE, message).toStatus();
      }
      CallOptions authorised = options.withCallCredentials(token.credentials(peer));
      // Detach the call from the RPC that this thread may be serving. For example, an election
      // continues after the reply to the lab that started it.
      Context before = Context.ROOT.attach();
      try {
        return transport.apply(c).newCall(method, authorised);
      } finally {
        Context.ROOT.detach(before);
      }
    }

    @Override
    public String authority() {
      return peer.name();
    }
  }

  private @Nullable Connection connection(NodeId peer) {
    Address address = closed ? null : book.of(peer);
    return address == null
        ? null
        : connections.compute(
            peer,
            (p, old) -> old != null && old.address().equals(address) ? old : open(p, address));
  }

  private Connection open(NodeId peer, Address address) {
    InetSocketAddress at = new InetSocketAddress(address.getHost(), address.getPort());
    ManagedChannel channel =
        keepalive
            .watch(tls.configure(NettyChannelBuilder.forAddress(at), peer), at)
            .eventLoopGroup(EventLoops.SHARED)
            .channelType(NioSocketChannel.class)
            .directExecutor()
            .maxInboundMessageSize(MAX_MESSAGE_BYTES)
            .flowControlWindow(2 << 20)
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
            .build();
    var handshake = new DataConnectionHandshake(token.hex(), peer.name(), self.name());
    var pool =
        new DataConnectionPool(
            handshake, at, tls.isEnabled() ? () -> tls.newClientEngine(peer) : null, free(peer));
    watch(peer, channel, pool);
    Channel calls = ClientInterceptors.intercept(channel, clusterTimeouts);
    if (Boolean.getBoolean(PLAIN_GRPC)) {
      pool.close();
    } else {
      calls =
          new MultiplexedChannel(
              channel,
              calls,
              token.credentials(peer),
              self.name(),
              timeoutTimer,
              () -> tls.isEnabled() ? null : pool.borrow());
    }
    var routine = new RoutineTraffic(gate, new Link(self, peer), tap);
    var link = new LinkClientInterceptor(self, peer, gate, tap, routine, timeouts);
    return new Connection(
        address, channel, ClientInterceptors.intercept(calls, link), pool, routine);
  }

  /** Follows the state of a connection. */
  private void watch(NodeId peer, ManagedChannel channel, DataConnectionPool pool) {
    ConnectivityState state = channel.getState(false);
    if (tls.isEnabled()) {
      pool.reset();
    }
    if (state == ConnectivityState.READY) {
      connectListener.accept(peer);
    } else if (state == ConnectivityState.TRANSIENT_FAILURE) {
      backoffResets.wake();
    }
    if (state != ConnectivityState.SHUTDOWN) {
      channel.notifyWhenStateChanged(state, () -> watch(peer, channel, pool));
    }
  }

  /**
   * Repeats while a connection fails, because gRPC reports no change between two failed connects.
   */
  private void resetBackoff() {
    for (Connection c : connections.values()) {
      if (c.isFailing()) {
        c.channel().resetConnectBackoff();
        backoffResets.wake();
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    timer.shutdownNow();
    timeoutTimer.shutdownNow();
    listedTimeouts.close();
    connections.values().forEach(Connection::close);
    connections.clear();
  }
}
