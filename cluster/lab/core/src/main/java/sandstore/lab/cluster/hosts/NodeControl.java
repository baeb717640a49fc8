package sandstore.lab.cluster.hosts;

import sandstore.wire.NodeId;

/** What a membership change needs to do with node processes. */
public interface NodeControl {

  /** Whether the node has a process, paused or not. */
  boolean hasProcess(NodeId node);

  /** Throws a usage error if the cluster uses TLS and the node has no certificate. */
  void requireCertificate(NodeId node);

  /** Starts the node's process in its current generation. Returns when the view shows its state. */
  void launch(NodeId node) throws InterruptedException;

  /** Sends SIGKILL. Returns when the view shows that the process has exited. */
  void kill(NodeId node) throws InterruptedException;
}
