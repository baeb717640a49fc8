// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import sandstore.lab.syntax.UsageException;

/**
 * Records which path of the store each local file of one download belongs to. On a file system that
 * ignores case or normalizes Unicode, two names lead to the same file. The rules differ between
 * file systems, so this class compares the files and not their names. Thread-safe.
 */
final class LocalNames {
  private final Map<Object, String> owners = new ConcurrentHashMap<>();

  /** Each folder of the store that was refused, and the one that has its local name. */
  private final Map<String, String> refusedFolders = new ConcurrentHashMap<>();

  /**
   * Creates and claims the copy of a folder. If another path has that name, nothing below the
   * folder is copied either, because a restore of the two would give one folder.
   */
  void makeFolder(Path local, String remote) throws IOException {
    owner(local).ifPresent(owner -> refusedFolders.put(remote, owner));
    requireFree(local, remote);
    Files.createDirectories(local);
    claim(local, remote);
  }

  /** Throws a usage error if the copy of this path would overwrite or join that of another. */
  void requireFree(Path local, String remote) throws IOException {
    Optional<String> owner =
        owner(local)
            .or(() ->
                refusedFolders.entrySet().stream()
                    .filter(refused -> remote.startsWith(refused.getKey() + "/"))
                    .map(Map.Entry::getValue)
                    .findAny());
    if (owner.isPresent()) {
      throw new UsageException(
          "it would change the copy of "
              + owner.get()
              + ", because the local file system treats two names as equal; get it under another name");
    }
  }

  /** Assigns a local file or folder to a path of the store, if it exists and has no owner. */
  void claim(Path local, String remote) throws IOException {
    if (Files.exists(local)) {
      owners.putIfAbsent(identity(local), remote);
    }
  }

  /** Returns the path of the store that has claimed this file, under any of its names. */
  Optional<String> owner(Path local) throws IOException {
    return Files.exists(local)
        ? Optional.ofNullable(owners.get(identity(local)))
        : Optional.empty();
  }

  /** Windows has no file keys, but its real paths have the stored spelling. */
  private static Object identity(Path local) throws IOException {
    Object key = Files.readAttributes(local, BasicFileAttributes.class).fileKey();
    return key == null ? local.toRealPath() : key;
  }
}
