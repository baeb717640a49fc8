// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WordWrapTest {
  private static final WordWrap WRAP = new WordWrap(c -> c > 0x3000 ? 2 : 1);

  @Test
  void eachLineOpensAndClosesItsOwnStyles() {
    String text = "type " + Style.NODE.of("kill leader") + " now";
    assertThat(WRAP.lines(text, 10))
        .containsExactly("type " + Style.NODE.of("kill"), Style.NODE.of("leader") + " now");
  }

  @Test
  void wideCharactersTakeTwoColumnsAndAreNotSplit() {
    assertThat(WRAP.lines("日本語 😀😀😀", 5)).containsExactly("日本", "語", "😀😀", "😀");
  }

  @Test
  void aLineHasAtLeastOneCharacter() {
    assertThat(WRAP.lines("日本", 1)).containsExactly("日", "本");
  }
}
