package sandstore.gateway.http;

import com.google.common.primitives.Longs;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.client.Range;

/**
 * One range of the header {@code Range} (RFC 9110, section 14).
 *
 * @param length 0 if no byte of the content is in the range
 * @param total the bytes of the whole content
 */
public record HttpRange(long offset, long length, long total) {
  private static final Pattern ONE = Pattern.compile("(?i)bytes=(?!-$)([0-9]{0,40})-([0-9]{0,40})");

  /**
   * Empty if the header is missing, invalid, or has several ranges: the answer is then the whole
   * content.
   */
  public static Optional<HttpRange> parse(String header, long total) {
    Matcher range = ONE.matcher(header);
    if (!range.matches()) {
      return Optional.empty();
    }
    long last = number(range.group(2));
    if (range.group(1).isEmpty()) {
      long length = Math.min(last, total);
      return total == 0 && last > 0
          ? Optional.empty() // the end of empty content exists, but no Content-Range can name it
          : Optional.of(new HttpRange(total - length, length, total));
    }
    long first = number(range.group(1));
    return last < first
        ? Optional.empty()
        : Optional.of(
            new HttpRange(
                first, first >= total ? 0 : Math.min(last, total - 1) - first + 1, total));
  }

  private static long number(String digits) {
    return Objects.requireNonNullElse(Longs.tryParse(digits), Long.MAX_VALUE);
  }

  /** The value of {@code Content-Range}. */
  public String header() {
    return "bytes " + (length == 0 ? "*" : offset + "-" + (offset + length - 1)) + "/" + total;
  }

  public Range inStore() {
    return new Range(offset, length);
  }
}
