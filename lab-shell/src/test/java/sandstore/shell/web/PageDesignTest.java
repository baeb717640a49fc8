// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Palette;
import sandstore.shell.view.draw.Theme;

class PageDesignTest {
  private final List<String> pages =
      Stream.of(
              PageDocument.live(),
              PageDocument.replay(""),
              PageDocument.lesson(""),
              PageDocument.map(""))
          .map(page -> new String(page, UTF_8))
          .toList();

  @Test
  void eachTextIsReadableOnEachBackground() {
    for (Theme theme : PageDesign.THEMES) {
      Map<String, Integer> colours = PageDesign.colours(theme);
      for (Ink ink : Ink.withMeaning()) {
        colours.forEach((name, background) -> {
          if (ink != Ink.FRAME && name.matches("card|page|(?!plain).*-tint")) {
            assertThat(Palette.contrast(colours.get(ink.label()), background))
                .as("%s on %s in %s", ink, name, theme)
                .isGreaterThan(4.5);
          }
        });
      }
    }
  }

  @Test
  void eachSignOfAScriptExists() {
    for (String page : pages) {
      assertThat(found("SIGNS\\.([A-Z_]+)", page))
          .isSubsetOf(found("\"([A-Z_]+)\":\\{\"glyph\"", page));
    }
  }

  @Test
  void noStyleHasAColourOfItsOwn() {
    for (String page : pages) {
      String style = page.substring(page.indexOf("<style>"), page.indexOf("</style>"));
      assertThat(style.replace(PageDesign.css(), "")).doesNotContainPattern("#\\p{XDigit}{6}\\b");
      assertThat(found("var\\(--([a-z-]+)\\)", style))
          .isSubsetOf(found("--([a-z-]+)[:']", String.join("", pages)));
    }
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
