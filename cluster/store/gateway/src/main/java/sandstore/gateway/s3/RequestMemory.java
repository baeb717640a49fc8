// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import com.google.common.primitives.Ints;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import sandstore.client.BufferReservation;
import sandstore.gateway.protocol.S3Error;
import sandstore.wire.clock.RealTime;

/**
 * Limits the memory that requests use together. Thread-safe.
 *
 * <ul>
 *   <li>Requests wait in the order of their arrival, and get 503 after a timeout.
 *   <li>A request that needs more than the whole budget runs alone.
 *   <li>A request never waits while it holds a part of the budget, so there is no deadlock.
 *   <li>Small requests never wait. The server limits their number.
 * </ul>
 */
@RealTime("the HTTP client is outside the cluster, and keeps its own timeout")
public final class RequestMemory {
  /** A third of the heap: large buffers must fit into the old generation, beside the caches. */
  public static final RequestMemory OF_PROCESS =
      new RequestMemory(Runtime.getRuntime().maxMemory() / 3, Duration.ofSeconds(15));

  private static final int UNIT_BYTES = 256 << 10;

  private final int totalUnits;
  private final Semaphore free;
  private final Duration timeout;

  RequestMemory(long bytes, Duration timeout) {
    this.totalUnits = Ints.saturatedCast(bytes / UNIT_BYTES);
    this.free = new Semaphore(totalUnits, true);
    this.timeout = timeout;
  }

  /** Returns an empty share for one request. */
  public Share newShare() {
    return new Share();
  }

  /** The memory of one request, until it is closed. Not thread-safe. */
  public final class Share implements BufferReservation, AutoCloseable {
    private int units;

    private Share() {}

    /**
     * Enlarges the share to at least this many bytes.
     *
     * @throws sandstore.gateway.protocol.S3Exception SlowDown after the timeout
     */
    @Override
    public void reserve(long bytes) throws InterruptedException {
      int wanted = (int) Math.min(totalUnits, bytes / UNIT_BYTES);
      if (wanted > units) {
        close();
        S3Error.SLOW_DOWN.unless(
            free.tryAcquire(wanted, timeout.toNanos(), TimeUnit.NANOSECONDS),
            "Other requests use all the memory of the server. This attempt changed nothing.");
        units = wanted;
      }
    }

    @Override
    public void close() {
      free.release(units);
      units = 0;
    }
  }
}
