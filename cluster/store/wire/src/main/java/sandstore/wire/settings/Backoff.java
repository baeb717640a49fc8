// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.settings;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import sandstore.wire.part.RetryPause;

/** How long a client pauses before a retry (Brooker, "Exponential Backoff and Jitter", 2015). */
public enum Backoff implements RetryPause {
  /** It retries at once. */
  NONE,
  /** Each pause is like the first one. */
  FIXED,
  /** The pause doubles after each failure. */
  EXPONENTIAL,
  /** The same, but chance shortens each pause, so that clients do not retry together. */
  JITTER;

  private static final int MAX_DOUBLINGS = 20;

  @Override
  public Duration pause(Duration first, Duration longest, int failures, double chance) {
    int doublings = Math.min(MAX_DOUBLINGS, Math.max(0, failures - 1));
    double doubled =
        Math.min((double) longest.toNanos(), Math.scalb((double) first.toNanos(), doublings));
    return switch (this) {
      case NONE -> Duration.ZERO;
      case FIXED -> first;
      case EXPONENTIAL -> Duration.ofNanos((long) doubled);
      case JITTER -> Duration.ofNanos((long) (doubled * (1 - chance)));
    };
  }

  /** As it is typed. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The words of all rules. */
  public static List<String> words() {
    return Stream.of(values()).map(Backoff::word).toList();
  }
}
