package sandstore.lab.command.shared;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.LinkEffects;

/** Reads durations, sizes and percentages as users type them. */
public final class Quantities {
  private static final Pattern DURATION = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)(ms|s|m|h)");
  private static final Pattern RANGE =
      Pattern.compile("([0-9.]+?)(ms|s|m|h)?(?:[-\u2013\u2212]|\\.\\.)([0-9.]+)(ms|s|m|h)");
  private static final Pattern SIZE =
      Pattern.compile("([0-9]+)\\s*(B|KB|KiB|K|MB|MiB|M|GB|GiB|G)?", Pattern.CASE_INSENSITIVE);
  private static final Pattern COUNT = Pattern.compile("[1-9][0-9]{0,5}");
  private static final Pattern PERCENT = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)%");

  private Quantities() {}

  public record Delay(int millis, int jitterMillis) {
    @Override
    public String toString() {
      return LinkEffects.delay(millis, jitterMillis);
    }
  }

  public static Duration duration(String text) {
    Matcher m = DURATION.matcher(text.equals("0") ? "0s" : text);
    if (!m.matches()) {
      throw new UsageException(
          "\"" + text + "\" is not a duration", "durations look like 200ms, 5s, 2m");
    }
    double unit =
        switch (m.group(2)) {
          case "ms" -> 1;
          case "s" -> 1_000;
          case "m" -> 60_000;
          default -> 3_600_000;
        };
    return Duration.ofMillis(Math.round(Double.parseDouble(m.group(1)) * unit));
  }

  /** The ends of a range of times. */
  public record TimeRange(Duration from, Duration to) {}

  /** Reads {@code 150-300ms} or {@code 500ms-2s}. One duration is a range with equal ends. */
  public static TimeRange timeRange(String text) {
    Matcher m = RANGE.matcher(text);
    if (!m.matches()) {
      return new TimeRange(duration(text), duration(text));
    }
    String unit = m.group(2) == null ? m.group(4) : m.group(2);
    TimeRange range = new TimeRange(duration(m.group(1) + unit), duration(m.group(3) + m.group(4)));
    if (range.from().compareTo(range.to()) > 0) {
      throw new UsageException(
          "the range " + text + " ends before it begins", "ranges look like 150-300ms");
    }
    return range;
  }

  /** Whether the text has two ends, which may be equal. */
  public static boolean isTimeRange(String text) {
    return RANGE.matcher(text).matches();
  }

  /** Reads a size, in bytes: {@code 64KiB} is 65536. */
  public static long size(String text) {
    Matcher m = SIZE.matcher(text);
    if (!m.matches()) {
      throw new UsageException(
          "\"" + text + "\" is not a size", "sizes look like 64KiB, 8MiB, 300MB");
    }
    String unit = m.group(2) == null ? "" : m.group(2).toLowerCase(Locale.ROOT);
    long factor =
        switch (unit) {
          case "kb" -> 1_000;
          case "k", "kib" -> 1 << 10;
          case "mb" -> 1_000_000;
          case "m", "mib" -> 1 << 20;
          case "gb" -> 1_000_000_000;
          case "g", "gib" -> 1 << 30;
          default -> 1;
        };
    try {
      return Math.multiplyExact(Long.parseLong(m.group(1)), factor);
    } catch (NumberFormatException | ArithmeticException e) {
      throw new UsageException(text + " is too large", "sizes look like 64KiB, 8MiB, 300MB");
    }
  }

  public static Delay delay(List<String> words) {
    if (words.isEmpty() || words.size() > 2) {
      throw new UsageException(
          "the delay is missing", "like this: slow node1 -> node2 200ms +-50ms");
    }
    int jitter =
        words.size() == 1
            ? 0
            : millis(words.get(1).replaceFirst("^(\\+[-\u2013\u2212]|\u00b1)", ""));
    return new Delay(millis(words.get(0)), jitter);
  }

  private static int millis(String text) {
    long millis = duration(text).toMillis();
    if (millis > 600_000) {
      throw new UsageException("the delay of a link can be at most 10 minutes");
    }
    return (int) millis;
  }

  /** Reads {@code 20%} as 0.2. */
  public static double percent(List<String> words) {
    Matcher m = PERCENT.matcher(String.join("", words));
    if (!m.matches() || Double.parseDouble(m.group(1)) > 100) {
      throw new UsageException(
          "\"" + String.join(" ", words) + "\" is not a percentage",
          "write 0% to 100% after the link: node1 -> node2 20%");
    }
    return Double.parseDouble(m.group(1)) / 100;
  }

  /**
   * Refuses words after the end of a command.
   *
   * @param usage an example of the right use
   */
  public static void requireEnd(List<String> words, String usage) {
    if (!words.isEmpty()) {
      throw new UsageException("\"" + String.join(" ", words) + "\" does not belong here", usage);
    }
  }

  /**
   * Reads an option's value. A mistake in it becomes picocli's exception, which names the option.
   */
  public static <T> T convert(String value, Function<String, T> reader) {
    try {
      return reader.apply(value);
    } catch (UsageException e) {
      throw new TypeConversionException(e.getMessage() + "; " + e.hint());
    }
  }

  public static final class AsDuration implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      return Quantities.convert(value, Quantities::duration);
    }
  }

  /** A number from 1 to 999999. */
  public static final class AsCount implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      if (!COUNT.matcher(value).matches()) {
        throw new TypeConversionException("'" + value + "' is not a number from 1 to 999999");
      }
      return Integer.valueOf(value);
    }
  }

  /** The number of a version of a file, from 1. */
  public static final class AsVersion implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      if (!value.matches("[1-9][0-9]{0,17}")) {
        throw new TypeConversionException(
            "'" + value + "' is not a version: ls --versions FILE shows their numbers");
      }
      return Long.valueOf(value);
    }
  }

  /** An etag; {@code none} is 0, which stands for no file. */
  public static final class AsEtag implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      if (!value.matches("none|[0-9]{1,18}")) {
        throw new TypeConversionException(
            "'" + value + "' is not an etag: stat FILE shows one, and none stands for no file");
      }
      return value.equals("none") ? 0 : Long.valueOf(value);
    }
  }

  public static final class AsSize implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      return Quantities.convert(value, Quantities::size);
    }
  }
}
