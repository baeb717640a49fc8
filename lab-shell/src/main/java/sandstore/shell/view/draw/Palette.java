package sandstore.shell.view.draw;

import java.util.Locale;
import sandstore.shell.view.draw.Theme.Look;

/** Converts the 256 colours of terminals to RGB, for pictures. */
public final class Palette {
  private static final int[] STEPS = {0, 95, 135, 175, 215, 255};

  private Palette() {}

  public static int defaultBackground(Theme theme) {
    return theme == Theme.LIGHT ? 0xffffff : 0x16181d;
  }

  private static int text(Theme theme) {
    return theme == Theme.LIGHT ? 0x202020 : 0xd0d0d0;
  }

  public static int foreground(Look look, Theme theme) {
    return look.reverse() ? back(look, theme) : foregroundColour(look, theme);
  }

  public static int background(Look look, Theme theme) {
    return look.reverse() ? foregroundColour(look, theme) : back(look, theme);
  }

  /** The contrast ratio of WCAG, from 1 to 21. */
  public static double contrast(int rgb, int other) {
    double ratio = (luminance(rgb) + 0.05) / (luminance(other) + 0.05);
    return Math.max(ratio, 1 / ratio);
  }

  private static double luminance(int rgb) {
    return 0.2126 * linear(rgb >> 16) + 0.7152 * linear(rgb >> 8) + 0.0722 * linear(rgb);
  }

  private static double linear(int channel) {
    double share = (channel & 0xff) / 255.0;
    return share <= 0.04045 ? share / 12.92 : Math.pow((share + 0.055) / 1.055, 2.4);
  }

  /** A colour with some percent of another one. */
  public static int mix(int rgb, int other, int percent) {
    int mixed = 0;
    for (int shift = 0; shift <= 16; shift += 8) {
      int sum = ((rgb >> shift) & 0xff) * (100 - percent) + ((other >> shift) & 0xff) * percent;
      mixed |= (sum / 100) << shift;
    }
    return mixed;
  }

  /** The colour as CSS and SVG write it. */
  public static String hex(int rgb) {
    return String.format(Locale.ROOT, "#%06x", rgb);
  }

  private static int foregroundColour(Look look, Theme theme) {
    return look.foreground() < 0 ? text(theme) : rgb(look.foreground());
  }

  private static int back(Look look, Theme theme) {
    return look.background() < 0 ? defaultBackground(theme) : rgb(look.background());
  }

  /** For the colours 0 to 7 and 16 to 255; themes use no others. */
  private static int rgb(int index) {
    if (index < 8) {
      return (index & 1) * 0xcd0000 + ((index >> 1) & 1) * 0xcd00 + (index >> 2) * 0xcd;
    }
    if (index >= 232) {
      int grey = 8 + (index - 232) * 10;
      return grey << 16 | grey << 8 | grey;
    }
    int i = Math.max(0, index - 16);
    return STEPS[i / 36] << 16 | STEPS[i / 6 % 6] << 8 | STEPS[i % 6];
  }
}
