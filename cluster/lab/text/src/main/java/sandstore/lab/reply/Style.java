package sandstore.lab.reply;

import java.util.regex.Pattern;

/**
 * Text styles as ANSI escapes. A user interface without colours removes them with {@link #strip}.
 */
public enum Style {
  GOOD("32"),
  BAD("31"),
  WARN("38;5;" + Style.DARK_YELLOW),
  DIM("2"),
  STRONG("1"),
  NODE("38;5;" + Style.DARK_CYAN);

  /** A colour of the 256-colour palette. Unlike the basic yellow, it is readable on white, too. */
  public static final int DARK_YELLOW = 136;

  /** The same for cyan. */
  public static final int DARK_CYAN = 31;

  static final Pattern ESCAPE = Pattern.compile("\u001b\\[[0-9;]*m");
  static final String RESET = "\u001b[0m";

  /** C0 and C1 controls, line separators, and the marks that reorder the text behind them. */
  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

  private static final Pattern STRAY_CONTROL =
      Pattern.compile(CONTROL.pattern() + "(?<![\\n\\t])(?!(?<=\\e)\\[[0-9;]*m)");

  private final String code;

  Style(String code) {
    this.code = code;
  }

  public String of(Object text) {
    return "\u001b[" + code + "m" + text + RESET;
  }

  /** The text without any style. */
  public static String strip(String text) {
    return ESCAPE.matcher(text).replaceAll("");
  }

  /** Replaces control characters in untrusted text, such as file names and the output of a node. */
  public static String sanitize(String text) {
    return CONTROL.matcher(text).replaceAll("\u00b7");
  }

  /** Like {@link #sanitize}, for finished output: styles, tabs and line feeds stay. */
  public static String sanitizeStyled(String text) {
    return STRAY_CONTROL.matcher(text).replaceAll("\u00b7");
  }
}
