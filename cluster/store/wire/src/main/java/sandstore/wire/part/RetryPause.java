// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.part;

import java.time.Duration;
import sandstore.proto.BackoffQuestion;
import sandstore.proto.PartQuestion;

/** Decides how long a client waits before a retry. */
public interface RetryPause {
  /**
   * The pause before the next attempt.
   *
   * @param failures so far, from 1
   * @param chance the share of the pause that jitter removes, from 0 to 1
   */
  Duration pause(Duration first, Duration longest, int failures, double chance);

  /** The learner's part if one is in use, and otherwise this rule. */
  default RetryPause unlessPart(PartAdvisor parts) {
    if (!parts.decides(PartKind.BACKOFF)) {
      return this;
    }
    return (first, longest, failures, chance) -> {
      var question =
          BackoffQuestion.newBuilder()
              .setFailures(failures)
              .setFirstMs(first.toNanos() / 1e6)
              .setLongestMs(longest.toNanos() / 1e6);
      return parts
          .ask(PartQuestion.newBuilder().setBackoff(question).build())
          .map(answer -> Duration.ofNanos(Math.round(1e6 * answer.getPauseMs())))
          .orElseGet(() -> pause(first, longest, failures, chance));
    };
  }
}
