package sandstore.node.raft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.error.ErrorText;

/**
 * Fetches the leader's snapshot in pieces, verifies it, and installs it.
 *
 * <p>The copy has no overall deadline: it continues while pieces arrive. If the leader offers the
 * same snapshot again, the next copy resumes the partial file. A failed force deletes that file,
 * because no later force would write its bytes.
 *
 * <p>A cancelled copy is not installed. Once the installation has begun, the copy cannot be
 * cancelled, and JRaft must load it. Otherwise the files would be ahead of JRaft, and would reject
 * the next leader's snapshot.
 */
final class SnapshotCopy extends SnapshotCopier {
  private static final Duration MAX_SILENCE = Duration.ofSeconds(60);
  private static final long PAUSE_MILLIS = 200;
  private static final int MAX_PIECE_BYTES = 512 << 10;
  private static final long KEEP_ALIVE_SECONDS = 2;

  private final ClusterClock clock;
  private final Snapshots snapshots;
  private final String uri;
  private final RaftClientService peers;
  private final Executor executor;
  private final CompletableFuture<@Nullable SavedSnapshot> copied = new CompletableFuture<>();
  private final CompletableFuture<@Nullable Void> cancelled = new CompletableFuture<>();
  private boolean installing; // guarded by this
  private volatile boolean verifying;

  SnapshotCopy(
      Snapshots snapshots,
      String uri,
      RaftClientService peers,
      Executor executor,
      ClusterClock clock) {
    this.clock = clock;
    this.snapshots = snapshots;
    this.uri = uri;
    this.peers = peers;
    this.executor = executor;
  }

  /** The parts of {@code remote://node1:1/4711}: the peer, and its id for the file. */
  private record Source(Endpoint peer, long reader) {
    static Source parse(String uri) {
      String[] parts = uri.substring(Snapshot.REMOTE_SNAPSHOT_URI_SCHEME.length()).split("[:/]", 3);
      Endpoint peer = new Endpoint(parts[0], Integer.parseInt(parts[1]));
      return new Source(peer, Long.parseLong(parts[2]));
    }
  }

  /** The copy failed, but not because of the local disk. */
  private static final class CopyFailedException extends Exception {
    CopyFailedException(String message) {
      super(message);
    }
  }

  @Override
  public void start() {
    executor.execute(() -> {
      try {
        copied.complete(fetch());
      } catch (CopyFailedException | RuntimeException e) {
        fail(RaftError.EINTERNAL, "the snapshot could not be copied: " + ErrorText.of(e));
      } catch (InterruptedException e) {
        fail(RaftError.ECANCELED, "the copying was interrupted");
        Thread.currentThread().interrupt();
      } catch (IOException e) {
        fail(RaftError.EIO, "the copy could not be kept: " + ErrorText.of(e));
      } finally {
        copied.complete(null);
      }
    });
  }

  private void fail(RaftError code, String why) {
    if (!cancelled.isDone()) {
      setError(code, "%s", why);
    }
  }

  private SavedSnapshot fetch() throws IOException, CopyFailedException, InterruptedException {
    Source source = Source.parse(uri);
    Path path = snapshots.path(Snapshots.COPYING);
    SnapshotFile.Loaded whole;
    try (DiskFile file = snapshots.disk().open(path, Disk.Mode.CREATE_OR_WRITE)) {
      long end = copy(source, file);
      verifying = true;
      keepAlive(source, end);
      force(file, path);
      whole = check(path);
    } finally {
      verifying = false;
    }
    if (!mayInstall()) {
      throw new CopyFailedException("it was cancelled");
    }
    SnapshotFile installed = snapshots.install(whole.file());
    if (installed.index() != whole.file().index()) {
      throw new CopyFailedException("this node has a newer one: " + installed.index());
    }
    return snapshots.reader(installed, whole.namespace(), Peers.node(source.peer()));
  }

  private void force(DiskFile file, Path path) throws IOException {
    try {
      file.force();
    } catch (IOException e) {
      snapshots.discard(path);
      throw e;
    }
  }

  /** Completes the file, and returns its length. */
  private long copy(Source source, DiskFile file)
      throws IOException, CopyFailedException, InterruptedException {
    TransferLimits limits = new TransferLimits(MAX_PIECE_BYTES);
    GetFileResponse piece = get(source, 0, limits);
    long at = beginsWith(file, piece.getData()) ? file.size() : 0;
    if (at == 0) {
      file.truncate(0);
    } else {
      piece = get(source, at, limits);
    }
    while (!piece.getEof()) {
      file.writeFully(piece.getData().asReadOnlyByteBuffer(), at);
      at += piece.getData().size();
      piece = get(source, at, limits);
    }
    return at;
  }

  /** The first piece identifies the snapshot: it holds index, term and voters. */
  private static boolean beginsWith(DiskFile file, ByteString piece) throws IOException {
    ByteBuffer there = ByteBuffer.allocate(piece.size());
    return file.readFully(there, 0) && piece.asReadOnlyByteBuffer().equals(there.flip());
  }

  private SnapshotFile.Loaded check(Path path) throws IOException, CopyFailedException {
    try {
      return SnapshotFile.read(snapshots.disk(), path);
    } catch (IOException e) {
      snapshots.discard(path);
      throw new CopyFailedException("the received snapshot is damaged: " + ErrorText.of(e));
    }
  }

  /** Retries until the piece arrives. The link may be slow, lossy, or cut for a short time. */
  private GetFileResponse get(Source source, long at, TransferLimits limits)
      throws CopyFailedException, InterruptedException {
    long began = clock.nanos();
    while (true) {
      long asked = clock.nanos();
      Answer answer = requestPiece(source, at, limits.bytes(), limits.timeout());
      await(CompletableFuture.anyOf(answer.status, cancelled), Long.MAX_VALUE);
      if (cancelled.isDone()) {
        throw new CopyFailedException("it was cancelled");
      }
      Status status = answer.status.join();
      if (status.isOk()) {
        Duration took = Duration.ofNanos(clock.nanos() - asked);
        limits.arrived(answer.getResponse().getData().size(), took);
        return answer.getResponse();
      }
      boolean timedOut = status.getRaftError() == RaftError.ETIMEDOUT;
      boolean unreachable = status.getRaftError() == RaftError.EINTERNAL;
      if (!(timedOut || unreachable) || clock.nanos() - began > MAX_SILENCE.toNanos()) {
        throw new CopyFailedException(String.valueOf(status.getErrorMsg()));
      }
      if (timedOut) {
        limits.timedOut(limits.bytes());
      } else {
        await(cancelled, PAUSE_MILLIS);
      }
    }
  }

  private void await(CompletableFuture<?> future, long millis) throws InterruptedException {
    try {
      clock.get(future, millis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      // waited long enough
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private Answer requestPiece(Source source, long at, int bytes, Duration timeout) {
    GetFileRequest request =
        GetFileRequest.newBuilder()
            .setReaderId(source.reader())
            .setFilename(SavedSnapshot.FILE)
            .setOffset(at)
            .setCount(bytes)
            .setReadPartly(true)
            .build();
    Answer answer = new Answer();
    var unused = peers.getFile(source.peer(), request, Math.toIntExact(timeout.toMillis()), answer);
    return answer;
  }

  /** The peer's reply, or the error. */
  private static final class Answer extends RpcResponseClosureAdapter<GetFileResponse> {
    final CompletableFuture<Status> status = new CompletableFuture<>();

    @Override
    public void run(Status newStatus) {
      status.complete(newStatus);
    }
  }

  /**
   * Requests an empty piece every two seconds. Forcing and verifying a large file can take longer
   * than the leader waits for a silent follower.
   */
  private void keepAlive(Source source, long end) {
    if (verifying) {
      var unused = requestPiece(source, end, 1, TransferLimits.MAX_TIMEOUT);
      var unusedTimer =
          clock.schedule(() -> keepAlive(source, end), KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
    }
  }

  private synchronized boolean mayInstall() {
    installing = !cancelled.isDone();
    return installing;
  }

  @Override
  public synchronized void cancel() {
    if (!installing && !copied.isDone()) {
      setError(RaftError.ECANCELED, "the copying was cancelled");
      cancelled.complete(null);
    }
  }

  @Override
  public void join() throws InterruptedException {
    await(copied, Long.MAX_VALUE);
  }

  @Override
  public @Nullable SnapshotReader getReader() {
    return copied.getNow(null);
  }

  @Override
  public void close() {
    cancel();
    copied.join();
  }
}
