// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import java.util.Locale;

/** Writes sizes in binary units. Pure. */
public final class ByteSizes {
  private ByteSizes() {}

  /** {@code 12 B}, {@code 1.5 GiB}, {@code 286 MiB}. */
  public static String of(long bytes) {
    String[] units = {"B", "KiB", "MiB", "GiB", "TiB"};
    double value = bytes;
    int unit = 0;
    while (value >= 1024 && unit < units.length - 1) {
      value /= 1024;
      unit++;
    }
    String format = unit == 0 || value >= 100 ? "%.0f %s" : "%.1f %s";
    return String.format(Locale.ROOT, format, value, units[unit]);
  }
}
