// SPDX-License-Identifier: Apache-2.0
package sandstore.node;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import sandstore.lab.process.NodeLauncher;

/** Runs a node inside this JVM if its command, or this JVM, has the {@link #FLAG}. */
public final class EmbeddedNodeLauncher implements NodeLauncher {
  /** The system property that embeds all nodes of this JVM. */
  public static final String PROPERTY = "sandstore.embedded";

  /** A JVM flag. */
  public static final String FLAG = "-D" + PROPERTY + "=true";

  @Override
  public Optional<Process> start(List<String> command, Path settings) {
    if (!command.contains(FLAG) && !Boolean.getBoolean(PROPERTY)) {
      return Optional.empty();
    }
    return Optional.of(EmbeddedNode.start(settings));
  }
}
