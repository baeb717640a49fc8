// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * The short texts that were typed into one store with {@code --text}, or that the lab has made.
 * Only these contents may appear in a file that is handed on. Thread-safe.
 *
 * <ul>
 *   <li>A text is known by its bytes, so it stays known after a copy, a rename or a restore.
 *   <li>A file has a hash of each text, for later runs of the lab. If a line is lost, its text
 *       becomes private.
 * </ul>
 */
public final class TypedTexts {
  /** Events show no longer content. */
  private static final int MAX_LENGTH = 40;

  private static final int MAX_TEXTS = 50_000;
  private static final String WHOLE = "put ";
  private static final String APPENDED = "append ";

  private final Path file;
  private final Set<String> lines = ConcurrentHashMap.newKeySet();
  private volatile boolean hasAppended;

  /**
   * Reads the texts of earlier runs.
   *
   * @param fresh whether the store is new, so that it has none of them
   */
  TypedTexts(Path file, boolean fresh) throws IOException {
    this.file = file;
    if (fresh) {
      Files.deleteIfExists(file);
    } else if (Files.exists(file)) {
      lines.addAll(Files.readAllLines(file, ISO_8859_1));
    }
    hasAppended = lines.stream().anyMatch(line -> line.startsWith(APPENDED));
  }

  /** Call it before the text is stored. */
  public void add(String text) {
    remember(WHOLE, text);
  }

  /** Call it before the text is appended to a file. */
  public void addAppended(String text) {
    hasAppended = true;
    remember(APPENDED, text);
  }

  private synchronized void remember(String kind, String text) {
    if (text.length() > MAX_LENGTH || lines.size() >= MAX_TEXTS || !lines.add(line(kind, text))) {
      return;
    }
    try {
      Files.writeString(
          file, line(kind, text) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      // The write of the store does not depend on it.
      LoggerFactory.getLogger(TypedTexts.class).warn("failed to append to {}", file, e);
    }
  }

  /**
   * Whether the content is a typed text, or has grown from one or from nothing by typed appends.
   */
  boolean contains(String content) {
    if (!hasAppended) {
      return !lines.isEmpty() && lines.contains(line(WHOLE, content));
    }
    BitSet typedUpTo = new BitSet();
    typedUpTo.set(0);
    for (int end = 1; end <= content.length(); end++) {
      String start = content.substring(0, end);
      boolean typed =
          lines.contains(line(WHOLE, start))
              || typedUpTo.stream()
                  .anyMatch(from -> lines.contains(line(APPENDED, start.substring(from))));
      typedUpTo.set(end, typed);
    }
    return typedUpTo.get(content.length());
  }

  private static String line(String kind, String text) {
    return kind + Hashing.sha256().hashString(text, UTF_8);
  }
}
