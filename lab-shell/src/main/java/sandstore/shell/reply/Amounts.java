package sandstore.shell.reply;

import java.util.Locale;

/** Formats amounts of data in the binary units that all commands use. */
public final class Amounts {
  private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};

  /** The time of a smaller transfer is mostly latency, so its rate means nothing. */
  public static final long LEAST_BYTES_FOR_RATE = 1 << 20;

  private Amounts() {}

  /** {@code 75 MiB}, {@code 1.5 GiB}, {@code 12 B}. */
  public static String bytes(double bytes) {
    int unit = unitOf(bytes);
    return scaled(bytes, unit) + " " + UNITS[unit];
  }

  /** {@code 120 MiB/s}. */
  public static String bytesPerSecond(double rate) {
    return bytes(rate) + "/s";
  }

  /**
   * Progress in one unit: {@code 156/300 MiB} for bytes, {@code 2/5 nodes} for others. The total is
   * left out if it is not known (0).
   */
  public static String of(long done, long total, String unit) {
    if (!unit.equals("bytes")) {
      return total <= 0 ? done + " " + unit : done + "/" + total + " " + unit;
    }
    if (total <= 0) {
      return bytes((double) done);
    }
    int scale = unitOf((double) total);
    return scaled((double) done, scale) + "/" + scaled((double) total, scale) + " " + UNITS[scale];
  }

  /** Whole percent, rounded down: 100 only when everything is done. */
  public static int percent(long done, long total) {
    return total <= 0 ? 0 : (int) Math.min(100, (long) (100.0 * done / total));
  }

  private static int unitOf(double bytes) {
    int unit = 0;
    for (double rest = bytes; rest >= 1023.5 && unit < UNITS.length - 1; rest /= 1024) {
      unit++;
    }
    return unit;
  }

  private static String scaled(double bytes, int unit) {
    double value = bytes / Math.pow(1024, unit);
    boolean whole = unit == 0 || value >= 9.95 || value == Math.rint(value);
    return String.format(Locale.ROOT, whole ? "%.0f" : "%.1f", value);
  }
}
