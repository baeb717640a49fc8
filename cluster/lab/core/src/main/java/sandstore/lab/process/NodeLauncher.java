// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Runs nodes in another way than as child processes. It is found by {@link
 * java.util.ServiceLoader}. The product has no implementation; the tests have one that runs nodes
 * inside their own JVM.
 */
public interface NodeLauncher {
  /**
   * Starts a node that behaves like the process of this command.
   *
   * @param settings the node's settings file
   * @return empty if the command must run as a real process
   */
  Optional<Process> start(List<String> command, Path settings);
}
