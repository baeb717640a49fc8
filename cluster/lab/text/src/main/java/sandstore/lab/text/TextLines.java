package sandstore.lab.text;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines from a stream as they arrive, for commands from a pipe. It decodes them like a {@link
 * TextFile}. If the stream is not UTF-8, it reads the whole stream first. Not thread-safe.
 */
public final class TextLines {
  private static final int MAX_BYTES = 16 << 20;

  private final String name;
  private final BufferedInputStream in;

  /** The remaining lines, if the whole stream was read. */
  private @Nullable Iterator<String> all;

  private boolean afterReturn;
  private int number;

  /**
   * @param name the name of the stream for messages
   */
  public TextLines(String name, InputStream in) {
    this.name = name;
    this.in = new BufferedInputStream(in);
  }

  /**
   * The next line without its end; null after the last one.
   *
   * @throws BadTextException if it is longer than 16 MiB, or cannot be decoded
   */
  public @Nullable String next() throws IOException {
    if (all == null) {
      byte[] line = bytes();
      if (number > 0 || line == null || !isOtherThanUtf8(line)) {
        return line == null ? null : decoded(line);
      }
      InputStream whole = new SequenceInputStream(new ByteArrayInputStream(line), in);
      all = TextFile.read(name, whole, MAX_BYTES).lines().iterator();
    }
    number++;
    return all.hasNext() ? all.next() : null;
  }

  /** The line that {@link #next} returned last, from 1. */
  public int number() {
    return number;
  }

  public String name() {
    return name;
  }

  /** The next line with its line end; null at the end of the stream. */
  private byte @Nullable [] bytes() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    int b = in.read();
    if (b == '\n' && afterReturn) {
      b = in.read();
    }
    afterReturn = false;
    for (; b >= 0 && line.size() < MAX_BYTES; b = in.read()) {
      line.write(b);
      if (b == '\n' || b == '\r') {
        afterReturn = b == '\r';
        return line.toByteArray();
      }
    }
    return b < 0 && line.size() == 0 ? null : line.toByteArray();
  }

  /** UTF-16 has zero bytes or a mark; other kinds of files have control characters. */
  private static boolean isOtherThanUtf8(byte[] line) {
    boolean mark = line.length > 1 && (line[0] & 0xFF) >= 0xFE && (line[1] & 0xFF) >= 0xFE;
    for (byte b : line) {
      if (mark || b == 0 || b == 0x1F) {
        return true;
      }
    }
    return false;
  }

  private String decoded(byte[] line) {
    number++;
    if (line.length >= MAX_BYTES) {
      throw new BadTextException(
          name, number, 1, "a line has at most 16 MiB", "put a long text into a file");
    }
    try {
      return TextFile.of(name, line).text().replace("\n", "");
    } catch (BadTextException e) {
      throw e.line() == 0 ? e : e.inLine(number);
    }
  }
}
