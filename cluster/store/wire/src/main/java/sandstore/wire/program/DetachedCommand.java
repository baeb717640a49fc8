// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.program;

import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the signals of the lab's terminal from a child process, and gives it a process group of its
 * own.
 */
public final class DetachedCommand {
  /** A new child leads no process group, so {@code setsid} does not fork, and the id stays. */
  private static final String SCRIPT =
      "trap '' INT QUIT HUP TSTP %s; [ -z \"$LAB_PORTABLE\" ] &&"
          + " command -v setsid >/dev/null && exec setsid \"$@\"; exec \"$@\"";

  private DetachedCommand() {}

  /**
   * Wraps a program and its arguments. Returns a new list.
   *
   * @param ignored further signals to ignore, such as {@code TERM}
   */
  public static List<String> of(List<String> command, String... ignored) {
    List<String> whole =
        new ArrayList<>(List.of("sh", "-c", SCRIPT.formatted(String.join(" ", ignored)), "sh"));
    whole.addAll(command);
    return whole;
  }
}
