// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.hosts;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sandstore.lab.process.DiskDamage;
import sandstore.lab.process.NodeHandle;
import sandstore.wire.NodeId;
import sandstore.wire.unsynced.PowerFailure;

/**
 * The processes and folders of the nodes: children of this lab, or those of a joined cluster. It
 * reports starts and exits as events. Thread-safe.
 */
public interface NodeHosts {
  /**
   * For {@link #awaitEvents}: far longer than a busy node takes, and short enough for each command.
   */
  Duration CATCH_UP_TIMEOUT = Duration.ofMillis(500);

  /** Starts the node's process, and subscribes to it when it listens. It must not be running. */
  NodeHandle spawn(NodeId node) throws IOException, InterruptedException;

  /** The node's process, from its start until its exit is reported. */
  Optional<NodeHandle> process(NodeId node);

  /** Kills those of the nodes that run, all at once, and reports that as a power failure. */
  void losePower(List<NodeId> nodes) throws InterruptedException;

  /** Removes the unforced data from the disk of an exited node. */
  PowerFailure powerCut(NodeId node) throws IOException, InterruptedException;

  List<DiskDamage.Place> corrupt(NodeId node, DiskDamage damage)
      throws IOException, InterruptedException;

  /**
   * Protects the chunks of an exited node from {@link #wipe}. It gets them back when it starts.
   *
   * @return false if it is known to have no chunks
   */
  boolean keepChunks(NodeId node) throws IOException, InterruptedException;

  /** Deletes the data of an exited node. */
  void wipe(NodeId node) throws IOException, InterruptedException;

  /** Marks the folder of a removed node, so that no process starts on it again. */
  void retire(NodeId node, long generation) throws IOException, InterruptedException;

  /** Throws a usage error if the node has no valid certificate, where nodes need one. */
  void requireCertificate(NodeId node);

  CertificateExpiries expiries();

  /** How long a process may take from its start to its first state. */
  Duration startTimeout();

  /**
   * Waits until all events that the nodes have emitted so far are submitted, or until the timeout.
   * Skips nodes that cannot answer.
   *
   * @param defer how long the nodes may defer their later idle events
   */
  void awaitEvents(Duration atMost, Duration defer) throws InterruptedException;

  /** Pauses nodes again that a shell's {@code fg} has resumed. */
  void restorePauses();
}
