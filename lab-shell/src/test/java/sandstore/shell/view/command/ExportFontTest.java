// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.awt.Font;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.shell.view.draw.Sign;

class ExportFontTest {
  @ParameterizedTest
  @ValueSource(ints = {Font.PLAIN, Font.BOLD})
  void theFontOfPngFilesHasEachSign(int style) {
    System.setProperty("java.awt.headless", "true");
    Font font = new Font(Export.FONT, style, 16);
    assumeTrue(font.getFamily().equals(Export.FONT), "the font is not installed");
    assertThat(Sign.values()).allMatch(sign -> font.canDisplay(sign.glyph()));
  }
}
