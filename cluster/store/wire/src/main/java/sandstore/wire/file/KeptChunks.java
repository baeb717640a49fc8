// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * Carries the chunks of a quarantined node over the replacement of its folder. Only its metadata is
 * unreliable, and it may have the last copy of a chunk. The chunks wait beside the folder until the
 * node starts. Repair then verifies them, lists those that files need, and deletes the others.
 *
 * <p>The node must not be running. Both moves can be repeated after a crash.
 *
 * @param folder the node's data folder; it need not exist
 */
public record KeptChunks(Path folder) {
  /** Follows the name of the data folder. {@code node.sh} uses it too. */
  public static final String SUFFIX = ".chunks";

  /** Whether chunks wait for the node's next start. */
  public boolean exist() {
    return Files.isDirectory(aside());
  }

  /** Moves the chunks out of the data folder, if it has any. */
  public void setAside() throws IOException {
    move(folder.resolve("chunks"), aside());
  }

  /** Moves waiting chunks into the data folder, which must exist. */
  public void restore() throws IOException {
    move(aside(), folder.resolve("chunks"));
  }

  private Path aside() {
    return folder.resolveSibling(folder.getFileName() + SUFFIX);
  }

  private static void move(Path from, Path to) throws IOException {
    if (Files.isDirectory(from)) {
      merge(from, to);
      DurableFiles.forceName(to);
      DurableFiles.forceName(from);
    }
  }

  /** Both folders exist if an older version has started the node in between. */
  private static void merge(Path from, Path to) throws IOException {
    if (!Files.isDirectory(to)) {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
      return;
    }
    try (Stream<Path> entries = Files.list(from)) {
      for (Path entry : entries.toList()) {
        merge(entry, to.resolve(from.relativize(entry)));
      }
    }
    DurableFiles.force(to);
    Files.delete(from);
  }
}
