// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.eventtext;

import java.util.Locale;
import sandstore.lab.view.ClockView;
import sandstore.proto.ClockChanged;

/** Describes the cluster's clock. */
public final class ClockSentences {
  private ClockSentences() {}

  static String changed(ClockChanged change) {
    if (!change.getCause().isEmpty()) {
      return "the clock stopped: " + change.getCause();
    }
    return change.hasLimitNanos()
        ? "the clock runs to the next timer"
        : state(change.getRate(), change.getUntil());
  }

  /** {@code the clock is stopped}, or {@code the clock runs at 1/10 of normal speed}. */
  public static String state(ClockView clock) {
    return state(clock.rate(), clock.until());
  }

  private static String state(double rate, String until) {
    String goal =
        until.matches("election|commit|truncation|snapshot|repair") ? "the next " + until : until;
    if (rate == 0) {
      return "the clock is stopped" + (until.isEmpty() ? "" : "; it will also stop at " + goal);
    }
    return "the clock runs at "
        + (rate == 1 ? "" : ClockView.rateText(rate) + " of ")
        + "normal speed"
        + (until.isEmpty() ? "" : " until " + goal);
  }

  /** {@code 85 ms} or {@code 1.2 s}. */
  public static String duration(long nanos) {
    long millis = (Math.max(0, nanos) + 999_999) / 1_000_000;
    return millis < 1000 ? millis + " ms" : String.format(Locale.ROOT, "%.1f s", millis / 1e3);
  }
}
