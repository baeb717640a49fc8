package sandstore.node.disk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** A node's disk. All paths are absolute. Thread-safe. */
public interface Disk {
  /** How to open a file. */
  enum Mode {
    /** The file must exist; writes fail. */
    READ(StandardOpenOption.READ),
    /** The file must exist. */
    WRITE(StandardOpenOption.READ, StandardOpenOption.WRITE),
    /** The file must not exist. */
    CREATE(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW),
    /** Opens the file for writing, and creates it if it does not exist. */
    CREATE_OR_WRITE(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);

    final Set<StandardOpenOption> options;

    Mode(StandardOpenOption... options) {
      this.options = Set.of(options);
    }
  }

  DiskFile open(Path file, Mode mode) throws IOException;

  /**
   * Renames a file atomically, and replaces {@code to}. The new name is durable only after {@link
   * #forceFolder} on the folder of {@code to}.
   */
  void rename(Path from, Path to) throws IOException;

  /** Makes the names in this folder durable. */
  void forceFolder(Path folder) throws IOException;

  /** Creates the folder and its missing parents, and forces each new name. */
  void makeFolders(Path folder) throws IOException;

  /** Names in the folder, sorted; empty if the folder does not exist. */
  List<String> list(Path folder) throws IOException;

  /**
   * Deletes a file or an empty folder.
   *
   * @return false if it did not exist
   */
  boolean delete(Path file) throws IOException;

  boolean exists(Path file);

  /** Bytes. */
  long size(Path file) throws IOException;

  /** Free bytes in the file system of this folder. */
  long usableBytes(Path folder) throws IOException;

  /** Reads a whole small file. */
  default byte[] readAll(Path file) throws IOException {
    try (DiskFile f = open(file, Mode.READ);
        InputStream in = f.input()) {
      return in.readAllBytes();
    }
  }

  /** Replaces a small file. After a crash it has the old content or the new, never a mixture. */
  default void writeAtomically(Path file, byte[] content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    delete(temporary);
    try (DiskFile f = open(temporary, Mode.CREATE)) {
      f.writeFully(ByteBuffer.wrap(content), 0);
      f.force();
    }
    rename(temporary, file);
    forceFolder(Objects.requireNonNull(file.getParent()));
  }
}
