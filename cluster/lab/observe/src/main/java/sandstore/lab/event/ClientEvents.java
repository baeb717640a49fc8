package sandstore.lab.event;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import sandstore.client.Content;
import sandstore.client.Listener;
import sandstore.proto.ChunkSent;
import sandstore.proto.Event;
import sandstore.proto.HeldFate;
import sandstore.proto.OperationFailed;
import sandstore.proto.OperationInvoked;
import sandstore.proto.OperationOk;
import sandstore.proto.OperationStep;
import sandstore.proto.OperationUnknown;
import sandstore.proto.RpcDropped;
import sandstore.proto.RpcReleased;
import sandstore.wire.HeldRpc;
import sandstore.wire.RpcTap;
import sandstore.wire.StoreException;

/**
 * Reports the operations of the lab's client, and its held and dropped messages. The receiving
 * nodes report its other RPCs.
 *
 * @param unknown counts the unknown outcomes
 */
public record ClientEvents(LocalEvents client, AtomicLong unknown) implements Listener, RpcTap {

  @Override
  public void invoked(long id, String kind, String path) {
    var invoked = OperationInvoked.newBuilder().setId(id).setKind(kind).setPath(path);
    client.report(Event.newBuilder().setOperationInvoked(invoked));
  }

  @Override
  public void ok(long id, String kind, String path, long index, Content seen) {
    ok(id, kind, path, index, seen, Duration.ZERO, List.of());
  }

  @Override
  public void ok(
      long id,
      String kind,
      String path,
      long index,
      Content seen,
      Duration chunkTime,
      List<OperationStep> steps) {
    var ok = OperationOk.newBuilder().setId(id).setKind(kind).setPath(path).setIndex(index);
    ok.setValue(seen.value()).setEtag(seen.etag()).setShown(seen.shown()).setStale(seen.stale());
    if (!steps.isEmpty()) {
      ok.addAllSteps(client.roundTrips().counted(steps, seen.stale()));
      ok.setRoundTrips(ok.getStepsList().stream().mapToInt(OperationStep::getRoundTrips).sum());
    }
    client.report(Event.newBuilder().setOperationOk(ok.setChunkMicros(chunkTime.toNanos() / 1000)));
  }

  @Override
  public void failed(long id, String kind, String path, Content meant, StoreException e) {
    if (e.failure().getDefinite()) {
      var failed = OperationFailed.newBuilder().setId(id).setKind(kind).setPath(path);
      failed.setStale(meant.stale()).setFailure(e.failure());
      client.report(Event.newBuilder().setOperationFailed(failed));
    } else {
      unknown.incrementAndGet();
      var outcome = OperationUnknown.newBuilder().setId(id).setKind(kind).setPath(path);
      outcome.setValue(meant.value()).setShown(meant.shown()).setFailure(e.failure());
      client.report(Event.newBuilder().setOperationUnknown(outcome));
    }
  }

  @Override
  public void held(HeldRpc held) {
    client.report(Event.newBuilder().setRpcHeld(held.toProto()));
  }

  @Override
  public void released(HeldRpc held, HeldFate fate, String reason) {
    var released = RpcReleased.newBuilder().setMessage(held.toProto()).setFate(fate);
    client.report(Event.newBuilder().setRpcReleased(released.setReason(reason)));
  }

  @Override
  public void dropped(Rpc rpc, boolean reply, String rule) {
    var dropped = RpcDropped.newBuilder().setId(rpc.id()).setKind(rpc.kind()).setReply(reply);
    dropped.setFrom(rpc.from().name()).setTo(rpc.to().name()).setRule(rule);
    client.report(Event.newBuilder().setRpcDropped(dropped));
  }

  @Override
  public void sending(ChunkSent chunk) {
    client.report(Event.newBuilder().setChunkSent(chunk));
  }
}
