package sandstore.node.observe;

import java.io.Closeable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkCrossed;
import sandstore.proto.Event;
import sandstore.proto.Event.KindCase;
import sandstore.proto.HeldFate;
import sandstore.proto.RpcAnswered;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcSent;
import sandstore.proto.WriteResult;
import sandstore.wire.HeldRpc;
import sandstore.wire.RpcTap;
import sandstore.wire.clock.RealTime;
import sandstore.wire.rpc.RpcKinds;
import sandstore.wire.transport.ActivityPoll;
import sandstore.wire.transport.DaemonThreads;

/**
 * Reports every RPC that this node sends, receives, answers, drops or fails. Under load it reports
 * only some, with the number of skipped ones. Thread-safe.
 *
 * <p>If it has reported that an RPC was sent, it also reports the end, so that no finished RPC
 * seems to be in flight. Of a stream of replies it reports the first, and counts the others.
 */
@RealTime("events must reach the lab during a stop")
public final class RpcReporter implements RpcTap, Closeable {
  private static final long FLUSH_MILLIS = 200;
  private static final int MAX_IN_FLIGHT = 10_000;

  /** Events with the same key are sampled together. */
  private record Key(
      KindCase event, String kind, String from, String to, boolean reply, String why) {}

  private final EventReporter reporter;
  private final RpcDescriber describer;
  private final LongSupplier nanos;
  private final EventSampler<Key> sampler =
      new EventSampler<>(TimeUnit.MILLISECONDS.toNanos(FLUSH_MILLIS));
  private final Set<Long> reportedInFlight = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService flusher =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("rpc-counts"));
  private volatile Runnable onSkip = () -> {};

  public RpcReporter(EventReporter reporter, RpcDescriber describer) {
    this(reporter, describer, System::nanoTime);
    onSkip = new ActivityPoll(flusher, FLUSH_MILLIS, 2, this::flush)::wake;
  }

  /** Without the timer: the caller calls {@link #flush}. */
  RpcReporter(EventReporter reporter, RpcDescriber describer, LongSupplier nanos) {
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

  /** Chunks are written in the same way in each topology. The callee's own outcome comes first. */
  private @Nullable RpcDetail describe(Object message) {
    return message instanceof WriteResult result && result.getReplicasCount() > 0
        ? RpcDetail.newBuilder().setStored(result.getReplicas(0).getStored()).build()
        : describer.detail(message);
  }

  /** Reports every held message, also under load. */
  @Override
  public void held(HeldRpc held) {
    reporter.report(Event.newBuilder().setRpcHeld(held.toProto()));
  }

  @Override
  public void released(HeldRpc held, HeldFate fate, String reason) {
    Event.Builder event = Event.newBuilder();
    event.getRpcReleasedBuilder().setMessage(held.toProto()).setFate(fate).setReason(reason);
    reporter.report(event);
  }

  @Override
  public void crossed(ChunkCrossed transfer) {
    reporter.report(Event.newBuilder().setChunkCrossed(transfer));
  }

  /** The limit for each kind of event, on each link. */
  private static int perSecond(String kind) {
    return switch (kind) {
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
    reporter.report(event);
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
    reporter.report(event);
  }

  @Override
  public void dropped(Rpc rpc, boolean reply, String rule) {
    reportOrSkip(key(KindCase.RPC_DROPPED, rpc, reply, rule), rpc.id());
  }

  @Override
  public void failed(Rpc rpc, String reason) {
    Key key = key(KindCase.RPC_FAILED, rpc, false, reason);
    if (reportedInFlight.remove(rpc.id())) {
      reporter.report(event(key, rpc.id(), sampler.takeSkipped(key)));
    } else {
      reportOrSkip(key, rpc.id());
    }
  }

  private void reportOrSkip(Key key, long id) {
    int skipped = admit(key);
    if (skipped >= 0) {
      reporter.report(event(key, id, skipped));
    }
  }

  /** Reports the skipped events that no later event has counted. */
  void flush() {
    for (EventSampler.Skipped<Key> skipped : sampler.due(nanos.getAsLong())) {
      reporter.report(event(skipped.key(), 0, skipped.count() - 1));
    }
  }

  private int admit(Key key) {
    int skipped = sampler.admit(key, perSecond(key.kind()), nanos.getAsLong());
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
