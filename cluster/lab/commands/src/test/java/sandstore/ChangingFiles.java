// SPDX-License-Identifier: Apache-2.0
package sandstore;

import com.google.common.collect.Streams;
import com.google.common.io.Files;
import java.io.File;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Lists folders that a running node or another build may change meanwhile. */
public final class ChangingFiles {
  private ChangingFiles() {}

  /** Like {@code Files.walk}, which fails if a file disappears during the walk. */
  public static Stream<Path> walk(Path folder) {
    return Streams.stream(Files.fileTraverser().depthFirstPreOrder(folder.toFile()))
        .map(File::toPath);
  }
}
