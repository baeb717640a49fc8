// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.program;

import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the signals of the lab's terminal from a child process, and gives it a process group of its
 * own.
 */
public final class DetachedCommand {
  private DetachedCommand() {}

  /**
   * Wraps a program and its arguments. Returns a new list.
   *
   * @param ignored further signals to ignore, such as {@code TERM}
   */
  public static List<String> of(List<String> command, String... ignored) {
    // A new child leads no process group, so setsid does not fork, and the id stays.
    String script =
        "trap '' INT QUIT HUP TSTP "
            + String.join(" ", ignored)
            + "; [ -z \"$LAB_PORTABLE\" ] &&"
            + " command -v setsid >/dev/null && exec setsid \"$@\"; exec \"$@\"";
    List<String> whole = new ArrayList<>(List.of("sh", "-c", script, "sh"));
    whole.addAll(command);
    return whole;
  }
}
