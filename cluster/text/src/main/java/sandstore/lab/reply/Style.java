package sandstore.lab.reply;

/**
 * Text styles as ANSI escapes. A user interface without colours removes them with {@link #strip}.
 */
public enum Style {
  GOOD("32"),
  BAD("31"),
  WARN("33"),
  DIM("2"),
  STRONG("1"),
  NODE("36");

  private final String code;

  Style(String code) {
    this.code = code;
  }

  public String of(Object text) {
    return "\u001b[" + code + "m" + text + "\u001b[0m";
  }

  /** The text without any style. */
  public static String strip(String text) {
    return text.replaceAll("\u001b\\[[0-9;]*m", "");
  }

  /** Replaces control characters in untrusted text, such as file names and the output of a node. */
  public static String sanitize(String text) {
    return text.replaceAll("\\p{Cntrl}", "\u00b7");
  }
}
