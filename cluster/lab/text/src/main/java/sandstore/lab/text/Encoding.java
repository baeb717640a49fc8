package sandstore.lab.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The encoding of a file.
 *
 * @param mark length of the byte-order mark, in bytes
 */
record Encoding(Charset charset, int mark) {
  private static final char REPLACEMENT = '\uFFFD';
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  /**
   * Detects the encoding by the byte-order mark, or by a zero in the first two bytes. The default
   * is UTF-8.
   */
  static Encoding of(byte[] bytes) {
    // The mark of UTF-32LE begins with the mark of UTF-16LE, so it comes first.
    for (String name : List.of("UTF-8", "UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE")) {
      Charset charset = Charset.forName(name);
      byte[] mark = "\uFEFF".getBytes(charset);
      if (Arrays.equals(mark, 0, mark.length, bytes, 0, Math.min(mark.length, bytes.length))) {
        return new Encoding(charset, mark.length);
      }
    }
    boolean pairs = bytes.length >= 2 && bytes.length % 2 == 0;
    if (pairs && bytes[0] > 0 && bytes[1] == 0) {
      return new Encoding(StandardCharsets.UTF_16LE, 0);
    }
    if (pairs && bytes[0] == 0 && bytes[1] > 0) {
      return new Encoding(StandardCharsets.UTF_16BE, 0);
    }
    return new Encoding(StandardCharsets.UTF_8, 0);
  }

  /**
   * The text after the mark.
   *
   * @throws BadTextException at the first malformed sequence or zero byte
   */
  String decode(String name, byte[] bytes) {
    String text = new String(bytes, mark, bytes.length - mark, charset);
    if (text.indexOf(REPLACEMENT) >= 0) { // from the file, or from the decoder
      refuseMalformed(name, bytes);
    }
    int zero = text.indexOf('\0');
    if (zero >= 0) {
      Position position = new Position();
      position.advance(CharBuffer.wrap(text, 0, zero));
      String problem = "a zero byte: this is not a text file, or it is damaged";
      throw position.error(name, problem, "take another copy of it");
    }
    return text;
  }

  private void refuseMalformed(String name, byte[] bytes) {
    CharsetDecoder decoder = charset.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes, mark, bytes.length - mark);
    CharBuffer out = CharBuffer.allocate(1 << 13);
    Position position = new Position();
    CoderResult result;
    do {
      result = decoder.decode(in, out, true);
      position.advance(out.flip());
      out.clear();
    } while (result.isOverflow());
    if (result.isError()) {
      throw malformed(name, position, bytes[in.position()]);
    }
  }

  private BadTextException malformed(String name, Position position, byte bad) {
    String problem = String.format(Locale.ROOT, "the byte 0x%02X is not %s", bad, charset.name());
    if (!charset.equals(StandardCharsets.UTF_8)) {
      return position.error(name, problem + ": the file is damaged", "take another copy of it");
    }
    String guess = new String(new byte[] {bad}, WINDOWS);
    if (!guess.isBlank() && guess.charAt(0) != REPLACEMENT) {
      problem += " (in Windows-1252 it is " + guess + ")";
    }
    String command = "iconv -f WINDOWS-1252 -t UTF-8 " + FileKind.quoted(name) + " > NEW-FILE";
    return position.error(
        name, problem, "save the file as UTF-8; if it is in Windows-1252: " + command);
  }

  /** Counts lines and columns. */
  private static final class Position {
    private int line = 1;
    private int column = 1;
    private char last;

    void advance(CharBuffer text) {
      while (text.hasRemaining()) {
        char c = text.get();
        if (c == '\r' || (c == '\n' && last != '\r')) {
          line++;
          column = 1;
        } else if (c != '\n' && !Character.isLowSurrogate(c)) {
          column++;
        }
        last = c;
      }
    }

    BadTextException error(String name, String problem, String hint) {
      return new BadTextException(name, line, column, problem, hint);
    }
  }
}
