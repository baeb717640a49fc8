// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import sandstore.lab.view.ClockView;

/** Names the state of the cluster's clock for the top line of a picture. */
public final class ClockLabel {
  private ClockLabel() {}

  /** Such as {@code ‖ clock stopped}; empty at normal speed without a breakpoint. */
  public static String of(ClockView clock) {
    if (clock.isStopped()) {
      return "‖ clock stopped";
    }
    // A condition is the user's text, and can be long.
    String until =
        clock.until().isEmpty()
            ? ""
            : " until " + (clock.until().matches("[a-z]{1,10}") ? clock.until() : "a condition");
    if (clock.isSlow()) {
      return "▶ clock at " + ClockView.rateText(clock.rate()) + until;
    }
    return until.isEmpty() ? "" : "▶" + until;
  }
}
