package sandstore.node.chunk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.wire.chunk.ChunkKey;

/**
 * The files and folders of a chunk store. A thread renames a file to or from its final name only
 * while it holds {@link #names}, so that no thread moves a file that another one has just stored.
 */
final class ChunkFiles {
  final Disk disk;
  final Path folder;
  private final Path temporary;
  private final Path trash;
  private final Path quarantine;
  private final AtomicLong writes = new AtomicLong();

  /** The lock for changes of final names. */
  final Object names = new Object();

  ChunkFiles(Disk disk, Path folder) throws IOException {
    this.disk = disk;
    this.folder = folder;
    this.temporary = folder.resolve("tmp");
    this.trash = folder.resolve("trash");
    this.quarantine = folder.resolve("quarantine");
    for (Path p : List.of(temporary, trash, quarantine)) {
      disk.makeFolders(p);
    }
  }

  /** Deletes files that an earlier process did not finish. */
  void clearTemporaries() throws IOException {
    for (String name : disk.list(temporary)) {
      disk.delete(temporary.resolve(name));
    }
  }

  Path path(ChunkKey key) {
    return folder.resolve(key.toString());
  }

  Path trashPath(ChunkKey key) {
    return trash.resolve(key.toString());
  }

  /**
   * Returns the path of a new temporary file.
   *
   * @param name begins the file name
   */
  Path temporaryPath(Object name) {
    return temporary.resolve(name + "." + writes.incrementAndGet());
  }

  /**
   * Forces all folders. A killed process may have renamed a chunk and not forced the folder; such a
   * chunk must not count as stored before this is done.
   */
  void forceNames() throws IOException {
    for (Path p : List.of(trash, quarantine, folder)) {
      disk.forceFolder(p);
    }
  }

  /** Chunks with a file under the final name, sorted by name. */
  List<ChunkKey> stored() throws IOException {
    return keys(folder);
  }

  List<ChunkKey> trashed() throws IOException {
    return keys(trash);
  }

  /** One entry for each file. A chunk can have several files in quarantine. */
  List<ChunkKey> quarantined() throws IOException {
    return disk.list(quarantine).stream()
        .map(name -> name.substring(0, name.contains("~") ? name.indexOf('~') : name.length()))
        .map(ChunkFiles::key)
        .filter(Objects::nonNull)
        .toList();
  }

  List<Path> quarantinedCopies(ChunkKey key) throws IOException {
    return disk.list(quarantine).stream()
        .filter(name -> name.equals(key.toString()) || name.startsWith(key + "~"))
        .map(quarantine::resolve)
        .toList();
  }

  /** Moves the chunk's file to quarantine. Replaces no file there. */
  void moveToQuarantine(ChunkKey key) throws IOException {
    Path to = quarantine.resolve(key.toString());
    for (int n = 1; disk.exists(to); n++) {
      to = quarantine.resolve(key + "~" + n);
    }
    move(key, to, quarantine);
  }

  void renameToTrash(ChunkKey key) throws IOException {
    disk.rename(path(key), trashPath(key));
  }

  /** Makes the earlier calls of {@link #renameToTrash} durable. */
  void forceTrash() throws IOException {
    disk.forceFolder(trash);
    disk.forceFolder(folder);
  }

  private void move(ChunkKey key, Path to, Path toFolder) throws IOException {
    disk.rename(path(key), to);
    disk.forceFolder(toFolder);
    disk.forceFolder(folder);
  }

  private List<ChunkKey> keys(Path where) throws IOException {
    return disk.list(where).stream().map(ChunkFiles::key).filter(Objects::nonNull).toList();
  }

  /** Null if this is not the file name of a chunk. */
  private static @Nullable ChunkKey key(String name) {
    if (!ChunkKey.isName(name)) {
      return null;
    }
    try {
      ChunkKey key = ChunkKey.parse(name);
      return key.toString().equals(name) ? key : null;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
