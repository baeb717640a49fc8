// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.io.IOException;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Switches the terminal's reports of the mouse on and off. */
final class MouseMode {
  /** Buttons and drags, in the format without a limit on columns. */
  private static final String ON = "\033[?1000h\033[?1002h\033[?1006h";

  static final String OFF = "\033[?1006l\033[?1002l\033[?1000l";
  private static final Logger LOG = LoggerFactory.getLogger(MouseMode.class);

  private final Terminal terminal;
  private @Nullable Process guard;
  private boolean on;

  MouseMode(Terminal terminal) {
    this.terminal = terminal;
  }

  void set(boolean wanted) {
    if (wanted == on) {
      return;
    }
    on = wanted;
    if (on && JLineTerminal.isReal(terminal)) {
      startGuard();
    }
    terminal.writer().write(on ? ON : OFF);
    terminal.flush();
    if (!on && guard != null) {
      guard.toHandle().destroyForcibly();
    }
  }

  /**
   * After SIGKILL no code of the lab runs. This shell then sees its input end, and restores the
   * terminal.
   */
  private void startGuard() {
    try {
      guard =
          new ProcessBuilder("sh", "-c", "read -r line; printf %s \"$0\"", JLineTerminal.RESTORE)
              .redirectOutput(ProcessBuilder.Redirect.INHERIT)
              .start();
    } catch (IOException e) {
      LOG.warn("if the lab is killed, the mouse mode will stay on", e);
    }
  }
}
