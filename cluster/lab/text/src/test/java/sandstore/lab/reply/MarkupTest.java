// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MarkupTest {
  @Test
  void usualNamesStayReadable() {
    String name = "Anna-Lena O'Neil (2), anna_o.zip";
    assertThat(Markup.markdown(name)).isEqualTo(name);
  }

  @Test
  void noCharacterEndsTheLineOrControlsTheTerminal() {
    for (int c : new int[] {'\n', 0x1b, 0x85, 0x9b, 0x2028, 0x202e}) {
      assertThat(Markup.markdown("a" + Character.toString(c) + "b")).isEqualTo("a·b");
    }
  }

  @Test
  void theContentOfAnElementIsWellFormed() {
    assertThat(Markup.element("<a>&]]>")).isEqualTo("&lt;a&gt;&amp;]]&gt;");
  }

  @Test
  void outputKeepsItsStylesAndNoOtherEscape() {
    String styled = Style.BAD.of("a") + "\tb\n";
    assertThat(new Reply.Note(styled + "\033[2J\r").text()).isEqualTo(styled + "·[2J·");
  }
}
