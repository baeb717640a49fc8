// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.written;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.wire.file.HomeFile;

/**
 * The record of what the lab has written. An entry is a fingerprint: the hash of a purpose, and the
 * hash of the bytes.
 *
 * <ul>
 *   <li>Each fingerprint is the name of an empty file in the private folder. So two processes need
 *       no lock, and a file is still known after a move or a copy.
 *   <li>An output also carries its fingerprint, as an extended attribute. So a lab with another
 *       home knows it too.
 *   <li>A fingerprint is added before its file appears, so a crash leaves no unknown file.
 *   <li>A fingerprint that cannot be saved is no error. The file then counts as the user's, which
 *       loses nothing.
 * </ul>
 */
public final class WrittenFiles {
  /** A home remembers this many outputs. */
  static final int MAX_OUTPUTS = 2000;

  /** For files outside of any home. It knows only the fingerprints that the files carry. */
  public static final WrittenFiles WITHOUT_HOME = new WrittenFiles(Optional.empty(), 0);

  private static final String ATTRIBUTE = "sandstore.written";
  private static final int PURPOSE_DIGITS = 16;

  private final Optional<File> folder;
  private final int limit;

  private WrittenFiles(Optional<File> folder, int limit) {
    this.folder = folder;
    this.limit = limit;
  }

  /** The latest outputs of the commands of a home. A missing home is not created. */
  public static WrittenFiles outputsOf(Path home) {
    return new WrittenFiles(privateFolder(home, "written"), MAX_OUTPUTS);
  }

  /** The lab's files in a home or a deployment. It has no limit; see {@link #retainOnly}. */
  public static WrittenFiles inside(Path folder) {
    return new WrittenFiles(privateFolder(folder, "own"), Integer.MAX_VALUE);
  }

  private static Optional<File> privateFolder(Path parent, String name) {
    return Optional.of(parent.resolve(HomeFile.PRIVATE_FOLDER).resolve(name).toFile());
  }

  public static HashCode hashOf(Path file) throws IOException {
    return MoreFiles.asByteSource(file).hash(Hashing.sha256());
  }

  public static HashCode hashOf(byte[] bytes) {
    return Hashing.sha256().hashBytes(bytes);
  }

  /** Whether this is a regular file with bytes that the lab wrote for this purpose. */
  public boolean contains(String purpose, Path file) throws IOException {
    try {
      if (!Files.isRegularFile(file)) {
        return false;
      }
      HashCode content = hashOf(file);
      return contains(purpose, content) || carries(file, fingerprint(purpose, content));
    } catch (AccessDeniedException | NoSuchFileException unreadable) {
      return false;
    }
  }

  public boolean contains(String purpose, HashCode content) {
    return entry(purpose, content).filter(File::exists).isPresent();
  }

  /** Call it before the bytes are in their place. */
  public void add(String purpose, HashCode content) {
    try {
      Optional<File> entry = entry(purpose, content);
      if (entry.isPresent()) {
        var _ = folder.orElseThrow().mkdir();
        MoreFiles.touch(entry.get().toPath());
        removeOldest();
      }
    } catch (IOException unsaved) {
      // The file will count as the user's.
    }
  }

  /** Like {@link #add(String, HashCode)}, and this file carries the fingerprint. */
  public void add(String purpose, HashCode content, Path carrier) {
    add(purpose, content);
    try {
      var attributes = Files.getFileAttributeView(carrier, UserDefinedFileAttributeView.class);
      if (attributes != null) {
        attributes.write(ATTRIBUTE, US_ASCII.encode(fingerprint(purpose, content)));
      }
    } catch (IOException unsupported) {
      // A file system such as FAT has no extended attributes.
    }
  }

  public void remove(String purpose, HashCode content) {
    var _ = entry(purpose, content).map(File::delete);
  }

  /** Removes the other fingerprints of a purpose that has only one file. */
  public void retainOnly(String purpose, HashCode content) {
    String prefix = prefix(purpose);
    String kept = fingerprint(purpose, content);
    for (File entry : entries()) {
      if (entry.getName().startsWith(prefix) && !entry.getName().equals(kept)) {
        var _ = entry.delete();
      }
    }
  }

  /** Removes a quarter at once, so that few calls read the times. */
  private void removeOldest() {
    List<File> entries = limit == Integer.MAX_VALUE ? List.of() : entries();
    if (entries.size() > limit) {
      entries.stream()
          .map(entry -> Map.entry(entry, entry.lastModified()))
          .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
          .skip(limit - limit / 4)
          .forEach(old -> {
            var _ = old.getKey().delete();
          });
    }
  }

  private List<File> entries() {
    return folder.map(File::listFiles).map(List::of).orElse(List.of());
  }

  private Optional<File> entry(String purpose, HashCode content) {
    return folder.map(parent -> new File(parent, fingerprint(purpose, content)));
  }

  private static boolean carries(Path file, String fingerprint) {
    try {
      var attributes = Files.getFileAttributeView(file, UserDefinedFileAttributeView.class);
      ByteBuffer value = ByteBuffer.allocate(fingerprint.length());
      return attributes != null
          && attributes.read(ATTRIBUTE, value) > 0
          && value.flip().equals(US_ASCII.encode(fingerprint));
    } catch (IOException absent) {
      return false;
    }
  }

  private static String fingerprint(String purpose, HashCode content) {
    return prefix(purpose) + content;
  }

  private static String prefix(String purpose) {
    return hashOf(purpose.getBytes(UTF_8)).toString().substring(0, PURPOSE_DIGITS) + "-";
  }
}
