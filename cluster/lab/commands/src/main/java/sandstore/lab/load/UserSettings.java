// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.load;

import java.time.Duration;
import java.util.Random;
import java.util.SplittableRandom;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.view.SafetySetting;
import sandstore.wire.part.RetryPause;
import sandstore.wire.settings.Backoff;

/**
 * How the simulated users behave.
 *
 * @param perSecond the files that all of them together save, while nothing fails
 * @param pauses the first pause before a retry, and the longest
 */
record UserSettings(
    int count, double perSecond, Backoff retry, Quantities.TimeRange pauses, long seed) {

  /** The mean time from one file of a user to her next one. */
  long thinkMillis() {
    return Math.max(1, Math.round(1000 * count / perSecond));
  }

  /** The random choices of one user. */
  Random random(int user) {
    // The first values of neighbouring seeds are nearly equal.
    return new Random(new SplittableRandom(seed * count + user).nextLong());
  }

  /**
   * The pause after so many failures in a row. No rule applies after {@code unsafe backoff off}.
   */
  Duration pause(Cluster cluster, int failures, Random random) {
    RetryPause rule =
        SafetySetting.off(cluster.view()).contains(SafetySetting.BACKOFF)
            ? Backoff.NONE
            : retry.unlessPart(cluster.parts());
    return rule.pause(pauses.from(), pauses.to(), failures, random.nextDouble());
  }
}
