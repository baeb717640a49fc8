package sandstore.lab.event;

import java.time.Duration;

/** The nodes of a cluster, which can defer the events of their heartbeats. */
public interface IdleEventSource {
  /**
   * Returns when the deferred events of all nodes that answer are submitted.
   *
   * @param defer how long the nodes may defer later ones; zero for not at all
   */
  void fetch(Duration defer) throws InterruptedException;
}
