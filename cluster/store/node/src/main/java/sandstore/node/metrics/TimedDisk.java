package sandstore.node.metrics;

import java.io.IOException;
import java.nio.file.Path;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;
import sandstore.node.disk.ForwardingDisk;
import sandstore.node.disk.ForwardingFile;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.DurationHistogram;

/** Measures how long each fsync of a file takes. */
@RealTime("metrics measure the machine")
public final class TimedDisk extends ForwardingDisk {
  final DurationHistogram fsyncs = new DurationHistogram();

  public TimedDisk(Disk disk) {
    super(disk);
  }

  @Override
  public DiskFile open(Path path, Disk.Mode mode) throws IOException {
    return new ForwardingFile(disk.open(path, mode)) {
      @Override
      public void force() throws IOException {
        long began = System.nanoTime();
        file.force();
        fsyncs.add(System.nanoTime() - began);
      }
    };
  }
}
