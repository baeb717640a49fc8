package sandstore.wire.events;

import java.io.Closeable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkCrossed;
import sandstore.proto.Event;
import sandstore.proto.Event.KindCase;
import sandstore.proto.HeldFate;
import sandstore.proto.ProposeRequest;
import sandstore.proto.ProposeResponse;
import sandstore.proto.RpcAnswered;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcSent;
import sandstore.proto.WriteResult;
import sandstore.wire.HeldRpc;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.RpcTap.Rpc;
import sandstore.wire.Withdrawal;
import sandstore.wire.clock.RealTime;
import sandstore.wire.rpc.RpcKinds;
import sandstore.wire.transport.ActivityPoll;
import sandstore.wire.transport.DaemonThreads;

/**
 * Reports every RPC that this process sends, receives, answers, drops or fails. Under load it
 * reports only some, with the number of skipped ones. Thread-safe.
 *
 * <p>If it has reported that an RPC was sent, it also reports the end, so that no finished RPC
 * seems to be in flight. Of a stream of replies it reports the first, and counts the others.
 */
@RealTime("events must reach the lab during a stop")
public final class RpcReporter implements RpcTap, Closeable {
  private static final long FLUSH_MILLIS = 200;
  private static final int MAX_IN_FLIGHT = 10_000;

  // A client's events cost the time of its operations, so a long load reports few of its calls.
  private static final int CLIENT_BURST = 10;
  private static final int CLIENT_REFILL_SECONDS = 5;

  /** Events with the same key are sampled together. */
  private record Key(
      KindCase event, String kind, String from, String to, boolean reply, String why) {
    // Each RPC looks up two keys, and the generated methods are slow with the first-tier compiler.
    @Override
    public int hashCode() {
      return (kind.hashCode() * 31 + to.hashCode()) * 31 + from.hashCode() + event.getNumber();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key key
          && event == key.event
          && reply == key.reply
          && kind.equals(key.kind)
          && from.equals(key.from)
          && to.equals(key.to)
          && why.equals(key.why);
    }
  }

  private final Consumer<Event.Builder> reporter;
  private final RpcDescriber describer;
  private final LongSupplier nanos;
  private final EventSampler<Key> sampler =
      new EventSampler<>(TimeUnit.MILLISECONDS.toNanos(FLUSH_MILLIS));
  private final Set<Long> reportedInFlight = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService flusher =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("rpc-counts"));
  private volatile Runnable onSkip = () -> {};

  public RpcReporter(Consumer<Event.Builder> reporter, RpcDescriber describer) {
    this(reporter, describer, System::nanoTime);
    onSkip = new ActivityPoll(flusher, FLUSH_MILLIS, 2, this::flush)::wake;
  }

  /** Without the timer: the caller calls {@link #flush}. */
  RpcReporter(Consumer<Event.Builder> reporter, RpcDescriber describer, LongSupplier nanos) {
    this.reporter = reporter;
    this.describer = describer;
    this.nanos = nanos;
  }

  /** Distinguishes methods of the same name in two services. */
  @Override
  public String kind(String method, @Nullable Object request) {
    return describer.kind(RpcKinds.of(method, request), request);
  }

  @Override
  public RpcDetail detail(Object message) {
    RpcDetail detail = describe(message);
    return detail == null ? RpcDetail.getDefaultInstance() : detail;
  }

  /** Chunks and sessions are the same in each topology. The callee's own outcome comes first. */
  private @Nullable RpcDetail describe(Object message) {
    if (message instanceof WriteResult result && result.getReplicasCount() > 0) {
      return RpcDetail.newBuilder().setStored(result.getReplicas(0).getStored()).build();
    }
    boolean opensSession =
        (message instanceof ProposeRequest request
                && request.getOperation().hasOpenSession()
                && !Withdrawal.isOne(request.getOperation()))
            || (message instanceof ProposeResponse reply && reply.getResult().getSession() != 0);
    return opensSession
        ? RpcDetail.newBuilder().setOpensSession(true).build()
        : describer.detail(message);
  }

  /** Reports every held message, also under load. */
  @Override
  public void held(HeldRpc held) {
    reporter.accept(Event.newBuilder().setRpcHeld(held.toProto()));
  }

  @Override
  public void released(HeldRpc held, HeldFate fate, String reason) {
    Event.Builder event = Event.newBuilder();
    event.getRpcReleasedBuilder().setMessage(held.toProto()).setFate(fate).setReason(reason);
    reporter.accept(event);
  }

  @Override
  public void crossed(ChunkCrossed transfer) {
    reporter.accept(Event.newBuilder().setChunkCrossed(transfer));
  }

  /** The limit for each kind of event, on each link. */
  private static int perSecond(Key key) {
    return switch (key.kind()) {
      case "MemberHeartbeat", "WriteChunk", "ReadChunk", "ListChunks" -> 10;
      default -> 50;
    };
  }

  @Override
  public void sent(Rpc rpc, Object request, long delayMillis) {
    Key key = key(KindCase.RPC_SENT, rpc, false, "");
    int skipped = admit(key);
    if (skipped < 0) {
      return;
    }
    if (reportedInFlight.size() < MAX_IN_FLIGHT) {
      reportedInFlight.add(rpc.id());
    }
    Event.Builder event = event(key, rpc.id(), skipped);
    RpcSent.Builder sent = event.getRpcSentBuilder().setDelayMillis((int) delayMillis);
    RpcDetail detail = describer.detail(request);
    if (detail != null) {
      sent.setDetail(detail);
    }
    reporter.accept(event);
  }

  @Override
  public void received(Rpc rpc) {
    reportOrSkip(key(KindCase.RPC_RECEIVED, rpc, false, ""), rpc.id());
  }

  @Override
  public void answered(Rpc rpc, Object reply, long tookMicros) {
    Key key = key(KindCase.RPC_ANSWERED, rpc, false, "");
    if (!reportedInFlight.remove(rpc.id())) {
      sampler.skip(key, nanos.getAsLong());
      onSkip.run();
      return;
    }
    Event.Builder event = event(key, rpc.id(), sampler.takeSkipped(key));
    RpcAnswered.Builder answered = event.getRpcAnsweredBuilder().setTookMicros(tookMicros);
    RpcDetail detail = describe(reply);
    if (detail != null) {
      answered.setDetail(detail);
    }
    reporter.accept(event);
  }

  @Override
  public void dropped(Rpc rpc, boolean reply, String rule) {
    reportOrSkip(key(KindCase.RPC_DROPPED, rpc, reply, rule), rpc.id());
  }

  @Override
  public void failed(Rpc rpc, String reason) {
    Key key = key(KindCase.RPC_FAILED, rpc, false, reason);
    if (reportedInFlight.remove(rpc.id())) {
      reporter.accept(event(key, rpc.id(), sampler.takeSkipped(key)));
    } else {
      reportOrSkip(key, rpc.id());
    }
  }

  private void reportOrSkip(Key key, long id) {
    int skipped = admit(key);
    if (skipped >= 0) {
      reporter.accept(event(key, id, skipped));
    }
  }

  /** Reports the skipped events that no later event has counted. */
  void flush() {
    for (EventSampler.Skipped<Key> skipped : sampler.due(nanos.getAsLong())) {
      reporter.accept(event(skipped.key(), 0, skipped.count() - 1));
    }
  }

  private int admit(Key key) {
    int skipped =
        key.event() == KindCase.RPC_SENT && !new NodeId(key.from()).isNode()
            ? sampler.admit(key, CLIENT_BURST, CLIENT_REFILL_SECONDS, nanos.getAsLong())
            : sampler.admit(key, perSecond(key), nanos.getAsLong());
    if (skipped < 0) {
      onSkip.run();
    }
    return skipped;
  }

  private static Key key(KindCase event, Rpc rpc, boolean reply, String why) {
    return new Key(event, rpc.kind(), rpc.from().name(), rpc.to().name(), reply, why);
  }

  /**
   * @param id 0 if the event only counts skipped ones
   * @param likeIt how many skipped events it stands for, beside itself
   */
  private static Event.Builder event(Key k, long id, int likeIt) {
    Event.Builder event = Event.newBuilder();
    switch (k.event()) {
      case RPC_SENT ->
          event.getRpcSentBuilder().setId(id).setTo(k.to()).setKind(k.kind()).setLikeIt(likeIt);
      case RPC_RECEIVED ->
          event
              .getRpcReceivedBuilder()
              .setId(id)
              .setFrom(k.from())
              .setKind(k.kind())
              .setLikeIt(likeIt);
      case RPC_ANSWERED ->
          event.getRpcAnsweredBuilder().setId(id).setTo(k.to()).setKind(k.kind()).setLikeIt(likeIt);
      case RPC_DROPPED ->
          event
              .getRpcDroppedBuilder()
              .setId(id)
              .setFrom(k.from())
              .setTo(k.to())
              .setKind(k.kind())
              .setReply(k.reply())
              .setRule(k.why())
              .setLikeIt(likeIt);
      case RPC_FAILED ->
          event
              .getRpcFailedBuilder()
              .setId(id)
              .setTo(k.to())
              .setKind(k.kind())
              .setReason(k.why())
              .setLikeIt(likeIt);
      default -> throw new IllegalArgumentException(k.event() + " is not an event of an RPC");
    }
    return event;
  }

  @Override
  public void close() {
    flusher.shutdownNow();
  }
}
