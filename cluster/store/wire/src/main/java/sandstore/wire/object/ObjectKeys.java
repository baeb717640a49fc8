package sandstore.wire.object;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Maps the parts of a key, which slashes separate, to names of the store. Two different parts never
 * get the same name.
 *
 * <ul>
 *   <li>A part that is a valid name and does not begin with {@code %} stays as it is.
 *   <li>The empty part is {@code %}.
 *   <li>In any other part, the first character is percent-encoded. So are {@code %}, control
 *       characters, and characters that would break NFC.
 * </ul>
 */
public final class ObjectKeys {
  /** The format of a home in which objects may be stored. */
  public static final int FORMAT = 2;

  /** The format that a home needs for joined files, lists of removals and settings of buckets. */
  public static final int BUCKET_FORMAT = 6;

  /**
   * If the keys {@code a} and {@code a/b} both exist, the first is the file of this name in the
   * folder {@code a}.
   */
  public static final String SELF = "%self";

  /** The folder with the parts of unfinished uploads. A listing of the root leaves it out. */
  public static final String UPLOADS = "/%uploads";

  private static final HexFormat ESCAPES = HexFormat.of().withPrefix("%").withUpperCase();

  private ObjectKeys() {}

  /** Returns the name for one part of a key. It can be longer than a name may be. */
  public static String encode(String part) {
    if (part.isEmpty()) {
      return "%";
    }
    boolean dots = part.equals(".") || part.equals("..");
    if (!dots
        && !part.startsWith("%")
        && part.codePoints().allMatch(ObjectKeys::isAllowedInName)
        && isNfc(part)) {
      return part;
    }
    StringBuilder name = new StringBuilder();
    for (int c : part.codePoints().toArray()) {
      String one = Character.toString(c);
      boolean plain =
          !dots
              && !name.isEmpty()
              && c != '%'
              && isAllowedInName(c)
              && (c < 0x80 || isNfc(name + one));
      name.append(plain ? one : ESCAPES.formatHex(one.getBytes(StandardCharsets.UTF_8)));
    }
    return name.toString();
  }

  /** Reverses {@link #encode}; null if no part has this name. */
  public static @Nullable String decode(String name) {
    if (!name.startsWith("%")) {
      return name;
    }
    try {
      String part =
          name.length() == 1
              ? ""
              : URLDecoder.decode(name.replace("+", "%2B"), StandardCharsets.UTF_8);
      return encode(part).equals(name) ? part : null;
    } catch (IllegalArgumentException noEscape) {
      return null;
    }
  }

  /** Whether the name of a file may contain this code point. */
  public static boolean isAllowedInName(int c) {
    return !Character.isISOControl(c)
        // Half of a surrogate pair has no UTF-8.
        && (c < 0xD800 || c > 0xDFFF)
        // Line and paragraph separators, and bidirectional controls.
        && (c < 0x2028 || c > 0x202E)
        && (c < 0x2066 || c > 0x2069);
  }

  private static boolean isNfc(String text) {
    return Normalizer.isNormalized(text, Normalizer.Form.NFC);
  }
}
