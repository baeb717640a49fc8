// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Palette;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.draw.Theme;

/**
 * Gives the page the colours and the signs of the terminal.
 *
 * <p>Each ink with a meaning has a class ({@code .good}), a variable ({@code --good}), and a pale
 * background ({@code --good-tint}). Text stands on {@code --card}, on {@code --page} or on a tint.
 */
final class PageDesign {
  /** WCAG asks for 4.5. The rest is a reserve for the tints and for {@code --page}. */
  private static final double CONTRAST = 6;

  private static final int TINT_PERCENT = 10;
  private static final int BLACK = 0x000000;
  private static final int WHITE = 0xffffff;
  private static final int PAPER = 0xf3f2ee;

  /** The first one is the default. Each later one applies if the root has its name as a class. */
  static final List<Theme> THEMES = List.of(Theme.LIGHT, Theme.DARK, Theme.COLOUR_BLIND);

  private PageDesign() {}

  /** The beginning of each style sheet. */
  static String css() {
    StringBuilder css = new StringBuilder();
    for (Theme theme : THEMES) {
      css.append(theme == Theme.LIGHT ? ":root" : ":root." + theme.label())
          .append(theme == Theme.LIGHT ? " { color-scheme: light;" : " { color-scheme: dark;");
      colours(theme)
          .forEach((name, rgb) -> css.append(" --" + name + ": " + Palette.hex(rgb) + ";"));
      css.append(" }\n");
    }
    for (Ink ink : Ink.withMeaning()) {
      css.append(".%1$s { color: var(--%1$s); }\n".formatted(ink.label()));
    }
    return css.toString();
  }

  /** The value of each variable. */
  static Map<String, Integer> colours(Theme theme) {
    Map<String, Integer> colours = new LinkedHashMap<>();
    int card = Palette.defaultBackground(theme);
    colours.put("card", card);
    colours.put("page", theme == Theme.LIGHT ? PAPER : Palette.mix(card, BLACK, 50));
    colours.put(Ink.FOCUS.label(), readable(Ink.FOCUS, theme));
    for (Ink ink : Ink.withMeaning()) {
      int rgb = Palette.foreground(theme.look(ink), theme);
      colours.put(ink.label(), ink == Ink.FRAME ? rgb : readable(ink, theme));
      colours.put(ink.label() + "-tint", Palette.mix(card, rgb, TINT_PERCENT));
    }
    return colours;
  }

  /** A terminal has only 256 colours. The page darkens or brightens them as far as text needs. */
  private static int readable(Ink ink, Theme theme) {
    int rgb = Palette.foreground(theme.look(ink), theme);
    while (Palette.contrast(rgb, Palette.defaultBackground(theme)) < CONTRAST) {
      rgb = Palette.mix(rgb, theme == Theme.LIGHT ? BLACK : WHITE, 3);
    }
    return rgb;
  }

  /** Fills in the tables of {@code design.js}. */
  static String withTables(String script) {
    Map<String, Object> signs = new LinkedHashMap<>();
    for (Sign sign : Sign.values()) {
      signs.put(sign.name(), new PageSign(sign.glyph(), sign.ink().label(), sign.meaning()));
    }
    List<String> terms = LongStream.range(0, Ink.TERMS).mapToObj(n -> Ink.term(n).label()).toList();
    return script.replace("{/* @SIGNS@ */}", json(signs)).replace("[/* @TERMS@ */]", json(terms));
  }

  private record PageSign(char glyph, String tone, String meaning) {}

  private static String json(Object value) {
    return new String(PageJson.line(value), StandardCharsets.UTF_8).strip();
  }
}
