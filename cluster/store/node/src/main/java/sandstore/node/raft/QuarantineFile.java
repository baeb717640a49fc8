package sandstore.node.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.journal.QuarantinedException;

/**
 * The file {@code quarantine}: why the peers have refused this folder. It keeps the node out at
 * later starts, when those peers may be down.
 */
record QuarantineFile(Disk disk, Path folder) {
  private Path path() {
    return folder.resolve("quarantine");
  }

  void write(QuarantinedException reason) throws IOException {
    String text = reason.what() + ": " + reason.getMessage() + "\n";
    disk.writeAtomically(path(), text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the reason, or null if there is no file. */
  @Nullable QuarantinedException read() throws IOException {
    if (!disk.exists(path())) {
      return null;
    }
    String[] parts =
        new String(disk.readAll(path()), StandardCharsets.UTF_8).strip().split(": ", 2);
    return parts.length == 2
        ? new QuarantinedException(parts[0], parts[1])
        : new QuarantinedException(
            QuarantinedException.HISTORY, "the file " + path() + " is damaged");
  }

  void delete() throws IOException {
    disk.delete(path());
    disk.forceFolder(folder);
  }
}
