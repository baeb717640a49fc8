package sandstore.lab.history;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import sandstore.lab.text.TextFile;

/** Reads the text of a history file. It recognizes gzip by the content, not by the name. */
final class HistoryText {
  /** The limit before and after decompression. The reader holds the whole text in memory. */
  static final int MAX_BYTES = 256 << 20;

  private static final int TRAILER = 8;

  private HistoryText() {}

  /**
   * Reads a stream to its end.
   *
   * @throws HistoryException if it is too large, damaged, or empty
   * @throws sandstore.lab.text.BadTextException if it is not text, or has an unknown encoding
   */
  static String of(String file, InputStream in) throws IOException {
    byte[] bytes = bounded(file, in);
    boolean gzip = bytes.length > 2 && bytes[0] == 0x1f && (bytes[1] & 0xff) == 0x8b;
    String text = TextFile.of(file, gzip ? unpacked(file, bytes) : bytes).text();
    if (text.isBlank()) {
      throw new HistoryException(file, 1, "the file is empty");
    }
    return text;
  }

  private static byte[] bounded(String file, InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      String problem =
          "the history is larger than " + (MAX_BYTES >> 20) + " MiB; check it in parts";
      throw new HistoryException(file, 1, problem);
    }
    return bytes;
  }

  private static byte[] unpacked(String file, byte[] packed) throws IOException {
    try (StrictGzipStream in = new StrictGzipStream(packed)) {
      byte[] bytes = bounded(file, in);
      if (in.hasTrailingData()) {
        throw new ZipException("data after the last member");
      }
      return bytes;
    } catch (ZipException | EOFException e) {
      throw new HistoryException(
          file, 1, "this is compressed by gzip, and damaged or cut off; take another copy of it");
    }
  }

  /**
   * Buffers all input, to find damage after the last member. The JDK's class ignores such damage.
   */
  private static final class StrictGzipStream extends GZIPInputStream {
    private final byte[] packed;

    StrictGzipStream(byte[] packed) throws IOException {
      super(new ByteArrayInputStream(packed), packed.length);
      this.packed = packed;
    }

    /** Whether bytes other than zero follow the last member. */
    boolean hasTrailingData() {
      for (int i = packed.length - inf.getRemaining() + TRAILER; i < packed.length; i++) {
        if (packed[i] != 0) {
          return true;
        }
      }
      return false;
    }
  }
}
