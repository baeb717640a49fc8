package sandstore.client;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.Operation;
import sandstore.proto.ProposeResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;
import sandstore.wire.clock.ClusterClock;

/** Numbers the operations of one client, and reports their start and end to the listener. */
final class OperationRecorder {
  private final AtomicLong ids = new AtomicLong();
  private final Listener listener;
  private final ClusterClock clock;

  OperationRecorder(Listener listener, ClusterClock clock) {
    this.clock = clock;
    this.listener = listener;
  }

  /** What the listener gets when an operation ends. The operation fills it in. */
  static final class Entry {
    private Content content = Content.NONE;
    private long index;
    private Duration chunkTime = Duration.ZERO;

    void setChunkTime(Duration time) {
      chunkTime = time;
    }

    /** Sets the content to report after a failure. Call it before the operation can take effect. */
    void setIntendedContent(Content intended) {
      content = intended;
    }

    /** Sets the log index and the content to report after a success. */
    void complete(long logIndex, Content seen) {
      index = logIndex;
      content = seen;
    }
  }

  interface Body<R> {
    R run(CallContext context, Entry entry) throws InterruptedException;
  }

  /** Reports the start, starts the timeout, runs the operation, and reports its end. */
  <R> R record(String kind, String path, Call call, Body<R> body) throws InterruptedException {
    long id = ids.incrementAndGet();
    Entry entry = new Entry();
    listener.invoked(id, kind, path);
    try {
      CallContext context = CallContext.start(call, clock);
      R result = body.run(context, entry);
      listener.ok(
          id, kind, path, entry.index, entry.content, entry.chunkTime, context.trace().steps.all());
      return result;
    } catch (StoreException e) {
      listener.failed(id, kind, path, entry.content, e);
      throw e;
    } catch (InterruptedException e) {
      var cancelled =
          new DefiniteFailure(Failure.Code.CANCELLED, "cancelled before anything happened", e);
      listener.failed(id, kind, path, entry.content, cancelled);
      throw e;
    }
  }

  /** Records an operation that is one log entry, and returns the file or folder that it made. */
  FileInfo propose(String kind, MetadataUpdates updates, Operation.Builder operation, Call call)
      throws InterruptedException {
    Operation built = operation.build();
    return record(
        kind,
        UnknownOperations.path(built),
        call,
        (context, entry) -> {
          ProposeResponse response = updates.propose(built, context);
          FileInfo info = response.getResult().getFile();
          entry.complete(response.getIndex(), Content.of(info, info.getSha256(), "", false));
          return info;
        });
  }
}
