// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.TimeSteps;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.Walkthrough;
import sandstore.shell.view.draw.Canvas;

/**
 * Plays the past step by step: the last election with key w, or a replay of all steps with key S.
 */
final class PastPlayer {
  private static final long SLOW_STEP_NANOS = 700_000_000L;

  private @Nullable WalkthroughPlayer walkthrough;

  /** Of the replay: 1 forward, -1 back, 0 if it is off. */
  private int direction;

  private long steppedNanos;

  /** Returns the options for this time. */
  ViewOptions advance(ViewOptions options, Moment shown, long nowNanos) {
    if (walkthrough != null) {
      return options.frozenAt(walkthrough.order(nowNanos));
    }
    direction = options.frozen() ? direction : 0;
    if (direction == 0 || nowNanos - steppedNanos < SLOW_STEP_NANOS) {
      return options;
    }
    steppedNanos = nowNanos;
    long next = TimeSteps.next(shown, direction, TimeSteps::isStep);
    direction = next == shown.order() ? 0 : direction;
    return options.frozenAt(next);
  }

  /** Returns the options after a key; empty if the key is not for this player. */
  Optional<ViewOptions> press(ViewOptions options, KeyPress key, Moment newest, long nowNanos) {
    if (walkthrough != null) {
      boolean types = key.is(':') || key.is(KeyPress.Key.ENTER);
      if (types || key.is('w') || key.is(KeyPress.Key.ESCAPE) || key.is(KeyPress.Key.END)) {
        walkthrough = null;
        return Optional.of(options.frozenAt(0).with(types ? Mode.COMMANDING : Mode.LOOKING));
      }
      return walkthrough.press(key) ? Optional.of(options) : Optional.empty();
    }
    if (key.is('w')) {
      walkthrough = new WalkthroughPlayer(newest, nowNanos);
    } else if (key.is('S')) {
      direction = direction == 0 ? 1 : 0;
      steppedNanos = nowNanos;
      return Optional.of(
          options.frozen()
              ? options
              : options.frozenAt(
                  TimeSteps.next(
                      newest,
                      -1,
                      event -> Walkthrough.isFault(event) || event.hasOperationInvoked())));
    } else if (direction != 0 && (key.is(',') || key.is('.'))) {
      direction = key.is(',') ? -1 : 1;
    } else {
      return Optional.empty();
    }
    return Optional.of(options);
  }

  void stop() {
    walkthrough = null;
    direction = 0;
  }

  boolean isGuiding() {
    return walkthrough != null;
  }

  /** The rows that explain the step of an election; empty if none is played. */
  Optional<Canvas> draw(int width, Moment moment) {
    return Optional.ofNullable(walkthrough).map(player -> player.draw(width, moment));
  }
}
