package sandstore.client;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import sandstore.wire.Channels;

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
    AtomicBoolean verifyChecksums) {}
