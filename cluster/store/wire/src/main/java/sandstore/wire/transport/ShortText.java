package sandstore.wire.transport;

import java.util.function.IntUnaryOperator;

/** Cuts the middle out of a text that is too long, between two characters. */
public final class ShortText {
  private static final String GAP = " .. ";

  private ShortText() {}

  /**
   * Returns the text, or its beginning and its end.
   *
   * @param limit the maximum cost of the result
   * @param cost the cost of a code point; never negative
   */
  public static String within(int limit, String text, IntUnaryOperator cost) {
    if (prefixLength(text, limit, cost) == text.length()) {
      return text;
    }
    int gap = GAP.codePoints().map(cost).sum();
    if (limit < gap) {
      return "";
    }
    int half = (limit - gap) / 2;
    String beginning = text.substring(0, prefixLength(text, half, cost));
    String reversed = new StringBuilder(text).reverse().toString(); // keeps surrogate pairs
    String end = text.substring(text.length() - prefixLength(reversed, half, cost));
    return beginning + GAP + end;
  }

  /** Returns the length of the longest prefix that costs at most {@code limit}. */
  private static int prefixLength(String text, int limit, IntUnaryOperator cost) {
    int left = limit;
    int at = 0;
    while (at < text.length()) {
      int c = text.codePointAt(at);
      left -= cost.applyAsInt(c);
      if (left < 0) {
        return at;
      }
      at += Character.charCount(c);
    }
    return at;
  }

  /** Bytes of a code point in UTF-8. */
  public static int utf8(int c) {
    if (c < 0x80) {
      return 1;
    }
    return c < 0x800 ? 2 : c < 0x10000 ? 3 : 4;
  }

  /** Bytes of a code point in the text of a gRPC status, such as {@code %C3%A4}. */
  public static int percentEncoded(int c) {
    return c >= ' ' && c < '~' && c != '%' ? 1 : 3 * utf8(c);
  }
}
