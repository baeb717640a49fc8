// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.Optional;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;

/**
 * A run in memory. It has no clock and no command line; its own pane below the picture moves it.
 */
public interface SteppedSource extends MomentSource {
  /** The rows below the picture. */
  Canvas pane(int width, ViewOptions options);

  /** Returns the options after a key; empty if the key is for the views. */
  Optional<ViewOptions> handle(KeyPress key, ViewOptions options);
}
