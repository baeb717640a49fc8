package sandstore.lab.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import sandstore.lab.reply.Style;

/**
 * A text file, decoded.
 *
 * <ul>
 *   <li>UTF-8 with or without a byte-order mark, and UTF-16 and UTF-32 with one, are read; so is
 *       UTF-16 without a mark when the first character is ASCII.
 *   <li>Lines may end with LF, CRLF or CR. In {@link #text} they all end with LF.
 *   <li>All other characters stay unchanged.
 * </ul>
 *
 * @param name the file's name for messages, without control characters
 * @param text without byte-order marks; lines end with LF
 */
public record TextFile(String name, String text) {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;

  /**
   * Reads a file. One that is too large is refused before it is read.
   *
   * @param maxBytes the largest size that is read
   * @throws IOException if the file is missing or cannot be read
   * @throws BadTextException if it is too large, not text, or of an unknown encoding
   */
  public static TextFile read(Path file, int maxBytes) throws IOException {
    String name = String.valueOf(file.getFileName());
    if (Files.size(file) > maxBytes) {
      throw tooLarge(sanitize(name), maxBytes);
    }
    try (InputStream in = Files.newInputStream(file)) {
      return read(name, in, maxBytes);
    }
  }

  /**
   * Reads a stream to its end, but at most {@code maxBytes + 1} bytes.
   *
   * @param name the name for messages
   * @throws BadTextException if it is too large, not text, or of an unknown encoding
   */
  public static TextFile read(String name, InputStream in, int maxBytes) throws IOException {
    byte[] bytes = in.readNBytes(maxBytes + 1);
    if (bytes.length > maxBytes) {
      throw tooLarge(sanitize(name), maxBytes);
    }
    return of(name, bytes);
  }

  /**
   * Decodes a file that is in memory.
   *
   * @throws BadTextException if it is not text, or of an unknown encoding
   */
  public static TextFile of(String name, byte[] bytes) {
    String shown = sanitize(name);
    FileKind.requireText(shown, bytes);
    return new TextFile(shown, withUnixLines(Encoding.of(bytes).decode(shown, bytes)));
  }

  /**
   * Refuses archives, documents and the like, which are often given in place of another file.
   *
   * @param first the first bytes of the file; 16 are enough
   * @throws BadTextException if the file is one of these
   */
  public static void refuseOtherKinds(String name, byte[] first) {
    FileKind.requireText(sanitize(name), first);
  }

  /** The lines in order, without their ends; line 1 is the first of the list. */
  public List<String> lines() {
    return text.lines().toList();
  }

  private static String withUnixLines(String text) {
    String unix = text.replace("\r\n", "\n").replace('\r', '\n');
    // Files that were joined have a mark at the beginning of each part.
    while (unix.startsWith("\uFEFF") || unix.contains("\n\uFEFF")) {
      unix = (unix.startsWith("\uFEFF") ? unix.substring(1) : unix).replace("\n\uFEFF", "\n");
    }
    return unix;
  }

  private static BadTextException tooLarge(String name, int maxBytes) {
    String most = maxBytes >= MIB ? maxBytes / MIB + " MiB" : maxBytes / KIB + " KiB";
    return new BadTextException(
        name, "is larger than " + most + ", the most that is read", "split it into smaller files");
  }

  private static String sanitize(String name) {
    return Style.sanitize(name);
  }
}
