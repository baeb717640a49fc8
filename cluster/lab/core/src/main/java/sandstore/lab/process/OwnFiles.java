// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.hash.HashCode;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import sandstore.lab.written.WrittenFiles;
import sandstore.wire.file.DurableFiles;
import sandstore.wire.file.HomeFile;

/**
 * The lab's files in a folder that it shares with the user: a home, or a deployment. A file is the
 * lab's if {@link WrittenFiles} has its bytes, with its name as the purpose. The record is in the
 * folder, so it moves with it.
 */
public record OwnFiles(Path folder) {
  private static final HashCode NO_CONTENT = WrittenFiles.hashOf(new byte[0]);
  private static final String EDITED = ".edited";

  /** Replaces a file atomically, as {@link LabHome#replace} does. */
  @FunctionalInterface
  public interface Replacement {
    void replace(Path file, byte[] bytes) throws IOException;
  }

  WrittenFiles written() {
    return WrittenFiles.inside(folder);
  }

  /** Whether the lab wrote exactly the bytes that this name has now. */
  public boolean isOwn(String name) throws IOException {
    Path file = folder.resolve(name);
    return !Files.isSymbolicLink(file) && written().contains(name, file);
  }

  /** Whether the lab can write this name without a loss for the user. */
  public boolean isFree(String name) throws IOException {
    return isUnused(folder.resolve(name)) || isOwn(name);
  }

  /** Also false if a file has the name of one of its folders. */
  private static boolean isUnused(Path path) {
    Path parent = path.getParent();
    return !Files.exists(path, NOFOLLOW_LINKS)
        && (parent == null || Files.isDirectory(parent) || isUnused(parent));
  }

  /** Writes a file under its documented name if that is free, and otherwise aside. */
  public void write(HomeFile file, byte[] bytes, Replacement how) throws IOException {
    if (isFree(file.name())) {
      overwrite(file.name(), bytes, how);
      Files.deleteIfExists(file.aside(folder));
    } else {
      how.replace(withParents(file.aside(folder)), bytes);
    }
  }

  /** Writes and records a file, whatever has its name now. */
  public void overwrite(String name, byte[] bytes, Replacement how) throws IOException {
    HashCode content = WrittenFiles.hashOf(bytes);
    record(name, content);
    how.replace(withParents(folder.resolve(name)), bytes);
    written().retainOnly(name, content);
  }

  /** Whether the lab has this file, in either place. */
  public boolean has(HomeFile file) throws IOException {
    return Files.exists(file.aside(folder)) || isOwn(file.name());
  }

  /** Deletes the lab's file, in either place. */
  public void delete(HomeFile file) throws IOException {
    Files.deleteIfExists(file.aside(folder));
    if (isOwn(file.name())) {
      Files.delete(file.usual(folder));
    }
  }

  /**
   * Like {@link #write}, for a folder of files that are replaced together.
   *
   * @param draft a complete folder on the same disk; it is renamed
   */
  public void writeFolder(HomeFile target, Path draft) throws IOException {
    boolean free = isUnused(target.usual(folder)) || hasOnlyOwnFiles(target);
    for (Path file : MoreFiles.listFiles(draft)) {
      DurableFiles.force(file);
    }
    Path place = free ? target.usual(folder) : target.aside(folder);
    if (free) {
      LabHome.removeTree(place);
      for (Path file : MoreFiles.listFiles(draft)) {
        String name = target.name() + "/" + file.getFileName();
        HashCode content = WrittenFiles.hashOf(file);
        record(name, content);
        written().retainOnly(name, content);
      }
    }
    LabHome.removeTree(target.aside(folder));
    DurableFiles.rename(draft, withParents(place));
  }

  private boolean hasOnlyOwnFiles(HomeFile target) throws IOException {
    if (!Files.isDirectory(target.usual(folder), NOFOLLOW_LINKS)) {
      return false;
    }
    for (Path file : MoreFiles.listFiles(target.usual(folder))) {
      if (!isOwn(target.name() + "/" + file.getFileName())) {
        return false;
      }
    }
    return true;
  }

  /**
   * Copies a file to {@code NAME.edited}, unless the lab wrote it. Call it before a change of a
   * file that cannot move aside, because other programs read it under its name.
   */
  public void keepIfEdited(String name) throws IOException {
    Path file = folder.resolve(name);
    if (Files.isRegularFile(file) && !isOwn(name)) {
      Path copy = folder.resolve(name + EDITED);
      for (int number = 2; Files.exists(copy, NOFOLLOW_LINKS); number++) {
        copy = folder.resolve(name + EDITED + "-" + number);
      }
      DurableFiles.force(Files.copy(file, copy));
    }
  }

  /** Records an existing file that a release without records has written. */
  public void adopt(String name) throws IOException {
    record(name, WrittenFiles.hashOf(folder.resolve(name)));
  }

  /** Records a fact that has no bytes, such as that the lab has made the folder of a node. */
  public void claim(String fact) throws IOException {
    record(fact, NO_CONTENT);
  }

  public boolean hasClaimed(String fact) {
    return written().contains(fact, NO_CONTENT);
  }

  void release(String fact) {
    written().remove(fact, NO_CONTENT);
  }

  private void record(String purpose, HashCode content) throws IOException {
    makePrivateFolder();
    written().add(purpose, content);
  }

  /** Makes the missing subfolders. The folder itself stays away if it was moved or removed. */
  Path withParents(Path file) throws IOException {
    makePrivateFolder();
    Path parent = file.getParent();
    if (parent != null && !Files.isDirectory(parent) && Files.isDirectory(folder)) {
      Files.createDirectories(parent);
    }
    return file;
  }

  private void makePrivateFolder() throws IOException {
    if (Files.isDirectory(folder)) {
      LabHome.makeFolder(folder.resolve(HomeFile.PRIVATE_FOLDER));
    }
  }
}
