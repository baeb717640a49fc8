// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import sandstore.proto.HelloResponse;

/**
 * How far the clocks of another machine are ahead of this one's. Each call is a sample: the other
 * side has read its clocks between our two readings. Of the last samples, the one with the shortest
 * round trip counts, so the error is at most half of that. Thread-safe.
 */
final class ClockOffset {
  private static final int SAMPLES = 32;

  /**
   * One measurement.
   *
   * @param nanos the offset of the monotonic clock
   * @param wallMillis the offset of the wall clock
   */
  record Sample(long roundTripNanos, long nanos, long wallMillis) {}

  private final Deque<Sample> samples = new ArrayDeque<>();
  private volatile Sample best = new Sample(0, 0, 0);

  /**
   * Adds a call that left at {@code sentNanos}, and returned at {@code nowNanos} and {@code
   * nowMillis}.
   */
  synchronized void add(long sentNanos, long nowNanos, long nowMillis, HelloResponse answer) {
    long roundTrip = nowNanos - sentNanos;
    long middleMillis = nowMillis - TimeUnit.NANOSECONDS.toMillis(roundTrip / 2);
    samples.addLast(
        new Sample(
            roundTrip,
            answer.getNanos() - (sentNanos + roundTrip / 2),
            answer.getAtMillis() - middleMillis));
    if (samples.size() > SAMPLES) {
      samples.removeFirst();
    }
    best = Collections.min(samples, Comparator.comparingLong(Sample::roundTripNanos));
  }

  Sample best() {
    return best;
  }
}
