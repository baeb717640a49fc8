package sandstore.node.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Reserves a node's folder for one process, by an exclusive lock on its file {@code lock}. The
 * operating system releases the lock when the process ends, also after SIGKILL. The file stays.
 */
public final class FolderLock implements Closeable {
  private final FileChannel channel;

  private FolderLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * @param folder created if it does not exist
   * @throws IOException also if another node, perhaps in this process, uses the folder
   */
  public static FolderLock take(Path folder) throws IOException {
    Files.createDirectories(folder);
    FileChannel channel =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileLock lock = null;
    try {
      lock = channel.tryLock();
    } catch (OverlappingFileLockException e) {
      // another node in this process has the lock
    } finally {
      if (lock == null) {
        channel.close();
      }
    }
    if (lock == null) {
      throw new IOException(folder + " is in use by another node; stop that one first");
    }
    return new FolderLock(channel);
  }

  /** Closing the channel releases its lock. */
  @Override
  public void close() throws IOException {
    channel.close();
  }
}
