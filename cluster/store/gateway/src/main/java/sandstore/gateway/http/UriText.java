package sandstore.gateway.http;

import com.google.common.base.CharMatcher;
import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import com.google.common.base.Utf8;
import com.google.common.net.PercentEscaper;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** Percent-encoding of UTF-8 (RFC 3986). */
public final class UriText {
  private static final PercentEscaper COMPONENT = new PercentEscaper("-_.~", false);
  private static final PercentEscaper PATH = new PercentEscaper("-_.~/", false);

  private UriText() {}

  public static String encode(String text) {
    return COMPONENT.escape(text);
  }

  /** Like {@link #encode}, but slashes stay. */
  public static String encodePath(String text) {
    return PATH.escape(text);
  }

  /**
   * Decodes a path. A plus sign stays.
   *
   * @throws IllegalArgumentException if an escape or the UTF-8 is invalid
   */
  public static String decode(String raw) {
    if (raw.indexOf('%') < 0 && CharMatcher.ascii().matchesAllOf(raw)) {
      return raw;
    }
    byte[] bytes =
        URLDecoder.decode(raw.replace("+", "%2B"), StandardCharsets.ISO_8859_1)
            .getBytes(StandardCharsets.ISO_8859_1);
    Preconditions.checkArgument(Utf8.isWellFormed(bytes), "the URL is not valid UTF-8");
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /**
   * Decodes a query. A plus sign is a space.
   *
   * @throws IllegalArgumentException also if a name has two values
   */
  public static Map<String, String> query(String raw) {
    Map<String, String> query = new LinkedHashMap<>();
    for (String pair : Splitter.on('&').omitEmptyStrings().split(raw.replace('+', ' '))) {
      String[] parts = pair.split("=", 2);
      String before = query.put(decode(parts[0]), parts.length > 1 ? decode(parts[1]) : "");
      Preconditions.checkArgument(before == null, "a parameter occurs twice");
    }
    return query;
  }

  /** The value of a header for this text: one character for each byte of its UTF-8. */
  public static String asHeader(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }
}
