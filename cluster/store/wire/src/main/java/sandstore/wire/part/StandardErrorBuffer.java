// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.part;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * What a program has written to its standard error during one step. Of a long text, it stores only
 * the beginning and the end.
 */
final class StandardErrorBuffer {
  private static final int MAX_CHARACTERS = 16 << 10;
  private static final int FIRST_LINES = 10;
  private static final int LAST_LINES = 30;

  private final StringBuilder text = new StringBuilder();
  private final InputStream errors;

  StandardErrorBuffer(InputStream errors) {
    this.errors = errors;
  }

  /** Reads what has arrived, without waiting. A full pipe would block the program. */
  synchronized void poll() {
    try {
      int count = errors.available();
      if (count > 0) {
        text.append(new String(errors.readNBytes(count), UTF_8));
      }
    } catch (IOException e) {
      text.append("\n(the rest could not be read)");
    }
    if (text.length() > MAX_CHARACTERS) {
      text.replace(MAX_CHARACTERS / 2, text.length() - MAX_CHARACTERS / 2, "\n...\n");
    }
  }

  /** Discards what has arrived. */
  synchronized void clear() {
    poll();
    text.setLength(0);
  }

  /** A compiler's main error comes first, and a crash comes last. */
  synchronized List<String> lines() {
    poll();
    List<String> lines =
        new ArrayList<>(text.toString().lines().filter(line -> !line.isBlank()).toList());
    if (lines.size() > FIRST_LINES + LAST_LINES) {
      lines.subList(FIRST_LINES, lines.size() - LAST_LINES).clear();
      lines.add(FIRST_LINES, "...");
    }
    return lines;
  }
}
