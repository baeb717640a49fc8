package sandstore.client;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Records the first bytes of a stream, so that a history can show a short text itself. */
final class ContentPreview {
  private static final int MAX_BYTES = 24;

  private final byte[] first = new byte[MAX_BYTES];
  private long count;

  private void record(byte[] bytes, int offset, int length) {
    if (count < MAX_BYTES) {
      int kept = (int) Math.min(MAX_BYTES - count, length);
      System.arraycopy(bytes, offset, first, (int) count, kept);
    }
    count += length;
  }

  /** Returns the whole content if it is short and printable; otherwise an empty text. */
  String text() {
    if (count > MAX_BYTES) {
      return "";
    }
    String text = new String(first, 0, (int) count, StandardCharsets.UTF_8);
    return text.codePoints().allMatch(c -> c >= ' ' && c != 0x7f && c != 0xfffd) ? text : "";
  }

  /** Returns a stream that records what is read. */
  InputStream wrap(InputStream from) {
    return new FilterInputStream(from) {
      @Override
      public int read() throws IOException {
        int b = in.read();
        if (b >= 0) {
          record(new byte[] {(byte) b}, 0, 1);
        }
        return b;
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int n = in.read(bytes, offset, length);
        if (n > 0) {
          record(bytes, offset, n);
        }
        return n;
      }

      @Override
      public boolean markSupported() {
        return false;
      }
    };
  }

  /** Returns a stream that records what is written. */
  OutputStream wrap(OutputStream to) {
    return new FilterOutputStream(to) {
      @Override
      public void write(int b) throws IOException {
        out.write(b);
        record(new byte[] {(byte) b}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
        record(bytes, offset, length);
      }
    };
  }
}
