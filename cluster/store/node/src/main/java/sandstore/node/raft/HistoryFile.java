package sandstore.node.raft;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.disk.Disk;
import sandstore.proto.SavedHistory;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.clock.RealTime;

/**
 * The file {@code history}: what a node knows of its own log and of its peers' starts. No request
 * waits for it, so it may be a moment behind. A node that lacks it detects less, and Raft itself
 * does not need it. So no failure here stops the node. Thread-safe.
 */
@RealTime("a disk finishes its work during a stop")
final class HistoryFile {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryFile.class);

  /** Under load, the changes of this time share one write. */
  private static final long PAUSE_MILLIS = 250;

  private final Disk disk;
  private final Path path;
  private final Supplier<SavedHistory> content;
  private final Executor executor;
  private final AtomicBoolean busy = new AtomicBoolean();
  private volatile SavedHistory written = SavedHistory.getDefaultInstance();
  private boolean open; // guarded by this

  HistoryFile(Disk disk, Path folder, Supplier<SavedHistory> content, Executor executor) {
    this.disk = disk;
    this.path = folder.resolve("history");
    this.content = content;
    this.executor = executor;
  }

  /** Returns the content. It is empty if the file is missing or damaged. */
  SavedHistory read() {
    try {
      if (disk.exists(path)) {
        byte[] bytes = disk.readAll(path);
        byte[] body =
            Arrays.copyOfRange(bytes, Math.min(Integer.BYTES, bytes.length), bytes.length);
        if (bytes.length < Integer.BYTES || Ints.fromByteArray(bytes) != Crc32c.of(body)) {
          throw new IOException("its checksum is wrong");
        }
        return SavedHistory.parseFrom(body);
      }
    } catch (IOException e) {
      LOG.warn("failed to read {}; the node builds it again from its log", path, e);
    }
    return SavedHistory.getDefaultInstance();
  }

  /** Allows writes. Before this call, the content is not complete. */
  synchronized void open() {
    open = true;
  }

  /** Writes the content on another thread, if it has changed. */
  void saveSoon() {
    if (!busy.get() && !content.get().equals(written) && busy.compareAndSet(false, true)) {
      executor.execute(this::saveAndPause);
    }
  }

  private void saveAndPause() {
    boolean saved = save();
    CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, executor)
        .execute(() -> {
          busy.set(false);
          if (saved) {
            saveSoon();
          }
        });
  }

  private synchronized boolean save() {
    SavedHistory now = content.get();
    if (!open || now.equals(written)) {
      return open;
    }
    byte[] body = now.toByteArray();
    try {
      disk.writeAtomically(path, Bytes.concat(Ints.toByteArray(Crc32c.of(body)), body));
      written = now;
      return true;
    } catch (IOException e) {
      LOG.debug("failed to write {}; a later call tries again", path, e);
      return false;
    }
  }

  /** Writes the content for the last time. */
  synchronized void close() {
    var unused = save();
    open = false;
  }
}
