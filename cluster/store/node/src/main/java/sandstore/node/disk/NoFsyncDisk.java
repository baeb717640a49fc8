package sandstore.node.disk;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A disk that can skip every force and report success. A killed process loses nothing by it; a
 * machine that loses power does.
 *
 * <p>After forces are switched on again, the next force of a file covers all earlier writes to it.
 * Thread-safe.
 */
public final class NoFsyncDisk extends ForwardingDisk {
  private volatile boolean skipsForce;
  private volatile boolean hasSkipped;

  public NoFsyncDisk(Disk disk) {
    super(disk);
  }

  public void skipForce(boolean skip) {
    hasSkipped |= skip;
    skipsForce = skip;
  }

  /** Whether forces were ever switched off in this process. */
  public boolean hasSkippedForces() {
    return hasSkipped;
  }

  @Override
  public DiskFile open(Path file, Mode mode) throws IOException {
    return new ForwardingFile(disk.open(file, mode)) {
      @Override
      public void force() throws IOException {
        if (!skipsForce) {
          super.force();
        }
      }
    };
  }

  @Override
  public void forceFolder(Path folder) throws IOException {
    if (!skipsForce) {
      super.forceFolder(folder);
    }
  }
}
