// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.serve;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import sandstore.lab.figures.RandomBytes;

/**
 * The least that a store with one file for each copy must do. A put writes three new files, and
 * forces each of them and its folder. There is no network, no checksum and no metadata.
 */
final class BareCopies implements MeasuredStore, Closeable {
  private static final int COPIES = 3;

  private final Path root;
  private final List<Path> folders = new ArrayList<>();
  private final AtomicLong written = new AtomicLong();
  private final Map<String, String> fileNames = new ConcurrentHashMap<>();

  /** Uses a new folder below this one. */
  BareCopies(Path parent) throws IOException {
    root = Files.createTempDirectory(parent, "bare");
    for (int copy = 0; copy < COPIES; copy++) {
      folders.add(Files.createDirectory(root.resolve("copy" + copy)));
    }
  }

  @Override
  public String name() {
    return "bare files";
  }

  @Override
  public void put(String key, long bytes) throws IOException {
    byte[] content = new RandomBytes(bytes).readNBytes(Math.toIntExact(bytes));
    String name = Long.toString(written.incrementAndGet());
    for (Path folder : folders) {
      try (FileChannel file =
          FileChannel.open(
              folder.resolve(name), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
        for (ByteBuffer rest = ByteBuffer.wrap(content); rest.hasRemaining(); ) {
          file.write(rest);
        }
        file.force(true);
      }
      try (FileChannel names = FileChannel.open(folder)) {
        names.force(true);
      }
    }
    fileNames.put(key, name);
  }

  @Override
  public void get(String key, OutputStream to) throws IOException {
    Files.copy(folders.getFirst().resolve(Objects.requireNonNull(fileNames.get(key))), to);
  }

  @Override
  public void close() throws IOException {
    MoreFiles.deleteRecursively(root, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
