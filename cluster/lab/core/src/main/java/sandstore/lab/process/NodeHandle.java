// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import java.io.IOException;
import sandstore.wire.NodeId;

/** One process of a node, on this machine or on another one. */
public interface NodeHandle {
  NodeId node();

  /** Its id on its own machine. */
  long pid();

  /** SIGKILL. */
  void kill() throws IOException, InterruptedException;

  /** SIGTERM: the node closes its files. */
  void stop() throws IOException, InterruptedException;

  /** SIGSTOP. */
  void pause() throws IOException, InterruptedException;

  /** SIGCONT. */
  void resume() throws IOException, InterruptedException;
}
