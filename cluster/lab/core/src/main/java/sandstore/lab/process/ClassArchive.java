// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The archive of a node's loaded classes, which the launcher may still be making. */
final class ClassArchive {
  private static final String FLAG = "-XX:AOTCache=";

  private ClassArchive() {}

  /**
   * Returns the command of a JVM without the flag for an archive that does not exist yet. With that
   * flag, the JVM would not even use the archive of the JDK.
   */
  static List<String> omitIfMissing(List<String> command) {
    return command.stream()
        .filter(
            word -> !word.startsWith(FLAG) || Files.exists(Path.of(word.substring(FLAG.length()))))
        .toList();
  }
}
