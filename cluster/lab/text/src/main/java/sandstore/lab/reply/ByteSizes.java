// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import java.util.List;
import java.util.Locale;

/** Formats sizes in binary units, for commands, events and views. Pure. */
public final class ByteSizes {
  private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

  private ByteSizes() {}

  /** {@code 12 B}, {@code 1.5 GiB}, {@code 286 MiB}. */
  public static String of(long bytes) {
    int unit = unitOf(bytes);
    return scaled(bytes, unit) + " " + UNITS.get(unit);
  }

  /** A part and its total, in the unit of the total: {@code 156/300 MiB}. */
  public static String of(long part, long total) {
    return scaled(part, unitOf(total)) + "/" + of(total);
  }

  /** {@code 120 MiB/s}. */
  public static String perSecond(double bytes) {
    return of(Math.round(bytes)) + "/s";
  }

  private static int unitOf(long bytes) {
    int unit = 0;
    for (long rest = bytes; rest >= 1024 && unit < UNITS.size() - 1; rest /= 1024) {
      unit++;
    }
    return unit;
  }

  private static String scaled(long bytes, int unit) {
    double value = bytes / Math.pow(1024, unit);
    return String.format(Locale.ROOT, unit == 0 || value >= 100 ? "%.0f" : "%.1f", value);
  }
}
