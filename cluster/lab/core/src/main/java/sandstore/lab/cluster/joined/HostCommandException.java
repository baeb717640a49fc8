// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import org.jspecify.annotations.Nullable;

/** The cause of an unknown outcome that concerns the host of a node, and not the stored files. */
public final class HostCommandException extends Exception {
  private static final long serialVersionUID = 1L;

  HostCommandException(String problem, @Nullable Throwable cause) {
    super(problem, cause);
  }
}
