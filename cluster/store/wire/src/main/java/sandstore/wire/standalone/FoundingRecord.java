// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.standalone;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import sandstore.wire.file.DurableFiles;

/**
 * An empty file that says that a cluster was founded. Nodes that have all lost their data look like
 * new ones, and {@code init} must not found a second store under the same id. A lab keeps the
 * record beside the cluster file, and a node beside its data folder.
 */
public record FoundingRecord(Path folder, String cluster) {
  /** The record beside a cluster file. */
  public static FoundingRecord beside(ClusterFile file) {
    return new FoundingRecord(file.file().resolveSibling(""), file.cluster());
  }

  /** Whether the record was written. */
  public boolean exists() {
    return Files.exists(file());
  }

  /** Writes the record durably, unless it exists. */
  public void write() throws IOException {
    if (!exists()) {
      Files.write(file(), new byte[0]);
      DurableFiles.forceName(file());
    }
  }

  private Path file() {
    return folder.resolve("founded-" + cluster);
  }
}
