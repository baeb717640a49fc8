// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import sandstore.lab.reply.Style;
import sandstore.proto.RequestRule;

/** Describes a fault of S3 requests. Pure. */
public final class RequestRuleText {
  private RequestRuleText() {}

  /** What it does to one request: {@code error 503}. */
  public static String effect(RequestRule rule) {
    return switch (rule.getEffect()) {
      case ERROR -> "error " + rule.getAmount();
      case DELAY -> "a delay of " + rule.getAmount() + " ms";
      case BANDWIDTH -> "a bandwidth of " + (rule.getAmount() >> 10) + " KiB/s";
      case RESET -> "a reset";
      case TCP_RESET -> "a TCP reset";
      case ERROR_IN_BODY -> "an error with status 200";
      case TRUNCATE -> "a cut-off body";
      case DROP_ANSWER -> "a dropped answer";
      case EFFECT_UNKNOWN, UNRECOGNIZED -> "a fault that this lab does not know";
    };
  }

  /** The effect, and which requests get it. */
  public static String of(RequestRule rule) {
    return effect(rule)
        + " for "
        + (rule.getRate() < 1 ? Math.round(rule.getRate() * 100) + " % of " : "")
        + (rule.getOperationsCount() == 0
            ? "all requests"
            : String.join(", ", rule.getOperationsList()))
        + (rule.getKey().isEmpty() ? "" : " on " + Style.sanitize(rule.getKey()))
        + (rule.getAfter() == 0 ? "" : ", after the first " + rule.getAfter())
        + (rule.getCount() == 0
            ? ""
            : rule.getCount() == 1 ? ", once" : ", " + rule.getCount() + " times");
  }
}
