// SPDX-License-Identifier: Apache-2.0
package sandstore.node;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import sandstore.node.disk.DiskFile;
import sandstore.node.disk.ForwardingDisk;
import sandstore.node.disk.ForwardingFile;
import sandstore.node.disk.IoAction;
import sandstore.node.disk.SystemDisk;

/** The system's disk, until the node is killed. After that, no file can be opened or changed. */
final class KillableDisk extends ForwardingDisk {
  private static final Duration MAX_WAIT = Duration.ofMillis(500);

  private final CountDownLatch silenced = new CountDownLatch(1);
  private final ReadWriteLock lock = new ReentrantReadWriteLock();
  private boolean killed;

  private interface Access<T> {
    T run() throws IOException;
  }

  KillableDisk() {
    super(new SystemDisk());
  }

  /**
   * Waits for the running changes, and refuses all later ones. They wait until the action has run,
   * so the node cannot report their failure. Only the first call runs its action.
   */
  void kill(Runnable action) {
    lock.writeLock().lock();
    try {
      if (killed) {
        return;
      }
      killed = true;
    } finally {
      lock.writeLock().unlock();
    }
    try {
      action.run();
    } finally {
      silenced.countDown();
    }
  }

  private <T> T ifAlive(Access<T> access) throws IOException {
    lock.readLock().lock();
    try {
      if (!killed) {
        return access.run();
      }
    } finally {
      lock.readLock().unlock();
    }
    // This thread may hold Raft's lock. Closing the server needs the socket threads, which may wait
    // for that lock. So an unlimited wait could deadlock.
    var unused = Uninterruptibles.awaitUninterruptibly(silenced, MAX_WAIT);
    throw new IOException("the node was killed");
  }

  private void change(IoAction action) throws IOException {
    ifAlive(() -> {
      action.run();
      return true;
    });
  }

  @Override
  public DiskFile open(Path path, Mode mode) throws IOException {
    return new ForwardingFile(ifAlive(() -> disk.open(path, mode))) {
      @Override
      public int write(ByteBuffer from, long position) throws IOException {
        return ifAlive(() -> file.write(from, position));
      }

      @Override
      public void truncate(long size) throws IOException {
        change(() -> file.truncate(size));
      }

      @Override
      public void force() throws IOException {
        change(file::force);
      }
    };
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    change(() -> disk.rename(from, to));
  }

  @Override
  public void forceFolder(Path folder) throws IOException {
    change(() -> disk.forceFolder(folder));
  }

  @Override
  public void makeFolders(Path folder) throws IOException {
    change(() -> disk.makeFolders(folder));
  }

  @Override
  public boolean delete(Path file) throws IOException {
    return ifAlive(() -> disk.delete(file));
  }
}
