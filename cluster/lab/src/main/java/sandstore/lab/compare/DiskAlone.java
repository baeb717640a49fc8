// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.compare;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import sandstore.lab.figures.RandomBytes;
import sandstore.wire.transport.DaemonThreads;

/**
 * Writes and forces the files of a put, without a network, checksums or metadata. A store on the
 * same disk cannot be much faster.
 *
 * @param folder must exist
 */
record DiskAlone(Path folder) {
  private static final int COPIES = 3;
  private static final int CHUNKS_AT_ONCE = 2;
  private static final int CHUNK_BYTES = 8 << 20;
  private static final int WRITE_BYTES = 1 << 20;

  /** Writes three copies of so many bytes, deletes them, and returns the seconds of the writes. */
  double seconds(long bytes) throws IOException, InterruptedException {
    ByteBuffer block = ByteBuffer.allocateDirect(WRITE_BYTES);
    block.put(new RandomBytes(WRITE_BYTES).readAllBytes());
    List<Path> files = new ArrayList<>();
    List<Callable<Path>> writes = new ArrayList<>();
    for (long at = 0; at < bytes; at += CHUNK_BYTES) {
      int length = (int) Math.min(CHUNK_BYTES, bytes - at);
      for (int copy = 0; copy < COPIES; copy++) {
        Path file = folder.resolve("disk-alone-" + files.size());
        files.add(file);
        writes.add(() -> write(file, block.duplicate(), length));
      }
    }
    ExecutorService writers =
        Executors.newFixedThreadPool(COPIES * CHUNKS_AT_ONCE, new DaemonThreads("disk-alone"));
    try {
      long began = System.nanoTime();
      for (Future<Path> written : writers.invokeAll(writes)) {
        written.get();
      }
      return (System.nanoTime() - began) / 1e9;
    } catch (ExecutionException e) {
      throw new IOException("cannot write to " + folder, e.getCause());
    } finally {
      writers.shutdownNow();
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static Path write(Path file, ByteBuffer block, int length) throws IOException {
    try (FileChannel to =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      for (int left = length; left > 0; ) {
        left -= to.write(block.clear().limit(Math.min(left, WRITE_BYTES)));
      }
      to.force(true);
    }
    return file;
  }
}
