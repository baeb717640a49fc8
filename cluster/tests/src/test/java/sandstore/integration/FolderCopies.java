// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** Makes a backup of a stopped node's folder, and puts it back. */
final class FolderCopies {
  private FolderCopies() {}

  static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path file : all.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  static void restore(Path backup, Path live) throws IOException {
    MoreFiles.deleteRecursively(live, RecursiveDeleteOption.ALLOW_INSECURE);
    copy(backup, live);
  }
}
