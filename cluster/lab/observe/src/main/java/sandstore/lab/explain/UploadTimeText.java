// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import java.util.Locale;

/** Splits the time of an upload into data and metadata. Pure. */
public final class UploadTimeText {
  /** From this time on, an operation is slow. */
  public static final long SLOW_MICROS = 1_000_000;

  /** From this difference between real time and cluster time on, a report gives both. */
  public static final long NOTABLE_LAG_MICROS = 50_000;

  private UploadTimeText() {}

  /** The time outside the chain is that of the log: the read before the upload, and the commit. */
  public static String of(long chunkMicros, long totalMicros) {
    long logMicros = Math.max(0, totalMicros - chunkMicros);
    return "%s to store the data, %s to check and commit the metadata"
        .formatted(time(chunkMicros), time(logMicros));
  }

  static String time(long micros) {
    return micros < SLOW_MICROS
        ? micros / 1000 + " ms"
        : String.format(Locale.ROOT, "%.1f s", micros / 1e6);
  }
}
