package sandstore.client;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.ListResponse;
import sandstore.proto.StatResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.transport.DaemonThreads;

/**
 * An asynchronous {@link StoreClient}. Each operation runs on its own thread, since its streams
 * block. When the limit of running operations is reached, the caller waits. There is no queue.
 *
 * <p>A future fails with the {@link sandstore.wire.StoreException} that the blocking method throws.
 * {@code cancel(true)} interrupts the operation and cancels its calls. If it was proposed before,
 * it may have happened, and {@link StoreClient#openQuestions} lists it. It never takes effect after
 * a write to the same path that begins after the cancellation.
 */
public final class AsyncStore implements AutoCloseable {
  private final StoreClient store;
  private final Semaphore permits;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(new DaemonThreads("client-async"));

  /**
   * @param store the caller must close it
   * @param maxRunning the maximum number of running operations
   */
  public AsyncStore(StoreClient store, int maxRunning) {
    this.store = store;
    this.permits = new Semaphore(maxRunning);
  }

  /** See {@link StoreClient#put}. */
  public CompletableFuture<FileInfo> put(
      InputStream from,
      long length,
      String path,
      @Nullable Long ifEtag,
      Call call,
      Progress progress)
      throws InterruptedException {
    return submit(() -> store.put(from, length, path, ifEtag, call, progress));
  }

  /** See {@link StoreClient#get}. */
  public CompletableFuture<FileInfo> get(String path, OutputStream to, Call call, Progress progress)
      throws InterruptedException {
    return submit(() -> store.get(path, to, Optional.empty(), call, progress));
  }

  /** See {@link StoreClient#append}. */
  public CompletableFuture<FileInfo> append(
      InputStream from, String path, Call call, Progress progress) throws InterruptedException {
    return submit(() -> store.append(from, path, call, progress));
  }

  /** See {@link StoreClient#makeFolder}. */
  public CompletableFuture<FileInfo> makeFolder(String path, boolean parents, Call call)
      throws InterruptedException {
    return submit(() -> store.makeFolder(path, parents, call));
  }

  /** See {@link StoreClient#remove}. The result is the path. */
  public CompletableFuture<String> remove(String path, boolean recursive, Call call)
      throws InterruptedException {
    return submit(() -> {
      store.remove(path, recursive, call);
      return path;
    });
  }

  /** See {@link StoreClient#rename}. The result is the new path. */
  public CompletableFuture<String> rename(String from, String to, boolean replace, Call call)
      throws InterruptedException {
    return submit(() -> {
      store.rename(from, to, replace, call);
      return to;
    });
  }

  /** See {@link StoreClient#stat}. */
  public CompletableFuture<StatResponse> stat(String path, Call call) throws InterruptedException {
    return submit(() -> store.stat(path, call));
  }

  /** See {@link StoreClient#list}. */
  public CompletableFuture<ListResponse> list(String path, String after, int limit, Call call)
      throws InterruptedException {
    return submit(() -> store.list(path, after, limit, call));
  }

  private interface Operation<T> {
    T run() throws InterruptedException;
  }

  /** A future that also cancels its task. */
  private static final class Pending<T> extends CompletableFuture<T> {
    private volatile @Nullable Future<?> running;

    @Override
    public boolean cancel(boolean mayInterrupt) {
      boolean cancelled = super.cancel(mayInterrupt);
      Future<?> thread = running;
      if (thread != null) {
        thread.cancel(mayInterrupt);
      }
      return cancelled;
    }
  }

  private <T> CompletableFuture<T> submit(Operation<T> operation) throws InterruptedException {
    permits.acquire();
    Pending<T> pending = new Pending<>();
    Caller caller = new Caller(() -> pending.isDone() || threads.isShutdown());
    // Releases the permit even if the future is cancelled before its task starts.
    var unused = pending.whenComplete((done, failure) -> permits.release());
    try {
      pending.running =
          threads.submit(() -> {
            try {
              pending.complete(caller.serve(operation::run));
            } catch (InterruptedException e) {
              pending.cancel(false);
            } catch (RuntimeException | Error e) {
              pending.completeExceptionally(e);
            }
          });
    } catch (RejectedExecutionException e) {
      pending.completeExceptionally(
          new DefiniteFailure(Failure.Code.CANCELLED, "this client is closed", e));
    }
    return pending;
  }

  /** Interrupts the running operations. */
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
