// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.figures;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;

/** A local folder like a source tree: files of 4 KiB with random bytes, 20 in each subfolder. */
public final class SmallFileTree {
  /** The usual number of files. */
  public static final int FILES = 2_000;

  private static final int FILES_PER_FOLDER = 20;
  private static final int FILE_BYTES = 4_096;

  private SmallFileTree() {}

  /** Writes a tree of so many files into a new folder below {@code parent}, and returns it. */
  public static Path write(Path parent, int files) throws IOException {
    Path tree = Files.createTempDirectory(Files.createDirectories(parent), "tree").toAbsolutePath();
    byte[] bytes = new byte[FILE_BYTES];
    for (int i = 0; i < files; i++) {
      ThreadLocalRandom.current().nextBytes(bytes);
      Files.write(
          Files.createDirectories(tree.resolve("d" + i / FILES_PER_FOLDER)).resolve("f" + i),
          bytes);
    }
    return tree;
  }
}
