// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import java.util.List;

/** Finds the processes that a child process has started. */
public final class ProcessTree {
  private ProcessTree() {}

  /**
   * The children of this process, their children, and so on; none if it has ended. Its id may then
   * belong to another process, whose descendants {@link Process#descendants} would return.
   */
  public static List<ProcessHandle> descendants(Process process) {
    return process.isAlive() ? process.descendants().toList() : List.of();
  }
}
