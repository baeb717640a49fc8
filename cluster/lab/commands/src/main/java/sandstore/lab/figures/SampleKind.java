// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.figures;

import com.google.common.io.CountingOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The contents that {@code sample} can make. The same kind and size give the same bytes. */
public enum SampleKind {
  /** Pseudo-random bytes. */
  NOISE,
  /** Lines as a web server logs them, with random addresses, paths and sizes. */
  TEXT,
  /** An archive of such lines. */
  ZIP;

  public static final int MIN_ZIP_BYTES = 64 << 10;
  public static final int MAX_ZIP_BYTES = 256 << 20;
  private static final int BLOCK_BYTES = 1 << 16;
  private static final List<String> PATHS =
      List.of("/images/", "/api/orders/", "/users/", "/search?page=");

  /**
   * An entry with a name of 9 bytes in the directory at the end of a zip, and the record behind it.
   */
  private static final int DIRECTORY_ENTRY_BYTES = 46 + 9;

  private static final int END_RECORD_BYTES = 22;

  /** Writes exactly so many bytes, and leaves the stream open. */
  public void write(long size, OutputStream out, LongConsumer progress)
      throws IOException, InterruptedException {
    SplittableRandom random = new SplittableRandom(size);
    if (this == ZIP) {
      writeZip(size, out, random);
      return;
    }
    byte[] noise = new byte[BLOCK_BYTES];
    for (long done = 0; done < size; ) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      random.nextBytes(noise);
      byte[] block = this == NOISE ? noise : lines(random, done);
      int bytes = (int) Math.min(block.length, size - done);
      out.write(block, 0, bytes);
      progress.accept(done);
      done += bytes;
    }
  }

  private static byte[] lines(SplittableRandom random, long position) {
    StringBuilder text = new StringBuilder();
    while (text.length() < BLOCK_BYTES) {
      text.append("192.0.2.")
          .append(random.nextInt(256))
          .append(" - [")
          .append(Instant.ofEpochMilli(position + text.length()));
      text.append("] \"GET ")
          .append(PATHS.get(random.nextInt(PATHS.size())))
          .append(random.nextInt(10_000));
      text.append(" HTTP/1.1\" ")
          .append(random.nextInt(10) == 0 ? 404 : 200)
          .append(' ')
          .append(random.nextInt(50_000))
          .append('\n');
    }
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  /** The archive's comment fills the last bytes. */
  private static void writeZip(long size, OutputStream out, SplittableRandom random)
      throws IOException, InterruptedException {
    CountingOutputStream counted = new CountingOutputStream(out);
    ZipOutputStream zip = new ZipOutputStream(counted);
    long left = size - END_RECORD_BYTES;
    for (int entries = 1; left > BLOCK_BYTES / 2; entries++) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      ZipEntry entry = new ZipEntry(String.format(Locale.ROOT, "%05d.log", entries));
      entry.setTimeLocal(LocalDateTime.of(2020, 1, 1, 0, 0));
      zip.putNextEntry(entry);
      zip.write(lines(random, counted.getCount()));
      zip.closeEntry();
      left = size - counted.getCount() - (long) entries * DIRECTORY_ENTRY_BYTES - END_RECORD_BYTES;
    }
    zip.setComment(" ".repeat((int) left));
    zip.finish();
  }
}
