// SPDX-License-Identifier: Apache-2.0
package sandstore.node;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import sandstore.lab.process.NodeLauncher;
import sandstore.wire.settings.NodeSettings;

/** Runs a node inside this JVM if its command, or this JVM, has the {@link #FLAG}. */
public final class EmbeddedNodeLauncher implements NodeLauncher {
  private static final String PROPERTY = "sandstore.embedded";

  /** A JVM flag. */
  public static final String FLAG = "-D" + PROPERTY + "=true";

  @Override
  public Optional<Process> start(List<String> command, Path settings) {
    if (!command.contains(FLAG) && !Boolean.getBoolean(PROPERTY)) {
      return Optional.empty();
    }
    // Clusters that run in one JVM at the same time must agree on these.
    for (String property :
        List.of(NodeSettings.LAB_ELECTS_FIRST, NodeSettings.NO_ELECTION_TIMERS)) {
      System.setProperty(property, Boolean.toString(command.contains("-D" + property + "=true")));
    }
    return Optional.of(EmbeddedNode.start(settings));
  }
}
