package sandstore.shell.view.draw;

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
