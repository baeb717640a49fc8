// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/**
 * A folder that a command fills. Each file follows the rule of {@link OutputFile}, and all other
 * files stay.
 *
 * @param force whether the user gave {@code --force}
 * @param paths what the texts of its files must not contain
 */
public record OutputFolder(Path path, boolean force, PathRedactor paths) {
  /**
   * Tests a file before the work, and changes nothing. The folder may be missing.
   *
   * @throws UsageException if the file may not be written
   */
  public void check(String name, OutputKind kind) throws IOException {
    if (Files.isDirectory(path)) {
      var unused = file(name, kind);
    } else if (Files.exists(path)) {
      throw new UsageException(Style.sanitize(path.toString()) + " is a file", "name a folder");
    }
  }

  /** Like {@link OutputFile#of}. It makes the folder if that is missing. */
  public OutputFile file(String name, OutputKind kind) throws IOException {
    if (!Files.isDirectory(path)) {
      Files.createDirectories(path);
    }
    return OutputFile.of(path.resolve(name), kind.orAnyIf(force)).without(paths);
  }
}
