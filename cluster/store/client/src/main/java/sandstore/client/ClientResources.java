package sandstore.client;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;

/**
 * What all uploads and downloads of one client share.
 *
 * @param workers run the chunk transfers
 * @param verifyChecksums whether reads compare the bytes with the checksums in the manifest
 */
record ClientResources(
    Channels channels,
    RetryLoop loop,
    ExecutorService workers,
    NodeLatencyReporter latencies,
    Hedging hedging,
    AtomicBoolean verifyChecksums,
    Listener listener) {
  /** The round trip to a node; 0 within the client's site. */
  int rttMillis(NodeId node) {
    return channels.sites().rttMillis(channels.self(), node);
  }

  /**
   * Waits until the link between two sites has carried these bytes. Their time does not count for
   * the deadline.
   */
  void awaitLink(NodeId from, NodeId to, long bytes, CallContext call) throws InterruptedException {
    channels.bandwidth().await(from, to, bytes, call.deadline()::extend);
  }
}
