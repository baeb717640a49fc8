// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.line;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Keeps back the lines that would scroll unread text off the screen. The command goes on meanwhile,
 * because the timing of a lesson must not depend on its reader. Not thread-safe.
 */
final class Pager {
  private final Queue<String> kept = new ArrayDeque<>();
  private int rows;
  private int shown;
  private boolean paging;

  /** A command begins, with so many rows for its output; 0 if it must not page. */
  void begin(int free) {
    rows = free;
    shown = 0;
    paging = false;
  }

  /** The command prints a text to read. Of earlier output, nothing needs to stay in sight. */
  void textBegins() {
    paging = rows > 0;
  }

  /** Returns the lines that may be printed now, and keeps the others. */
  List<String> admit(List<String> lines) {
    if (!paging) {
      return lines;
    }
    int fitting = Math.min(lines.size(), rows - shown);
    kept.addAll(lines.subList(fitting, lines.size()));
    shown += fitting;
    return lines.subList(0, fitting);
  }

  int keptLines() {
    return kept.size();
  }

  /** Returns the next page, or all kept lines. After the last line, paging ends. */
  List<String> next(boolean all) {
    List<String> page = new ArrayList<>();
    while (!kept.isEmpty() && (all || page.size() < rows)) {
      page.add(kept.remove());
    }
    if (kept.isEmpty()) {
      begin(0);
    }
    return page;
  }
}
