package sandstore.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TypographicCharactersTest {
  @ParameterizedTest
  @CsvSource({
    "\u2013nodes, --nodes",
    "\u2014nodes, --nodes",
    "\u2212nodes, --nodes",
    "\u2013-nodes, --nodes",
    "\u2011\u2011chunk-size=8MiB, --chunk-size=8MiB",
    "\u2013r, -r",
    "--pro\uFB01le, --profile",
    "--no\u00ADdes, --nodes",
    "\u2013text=\u2013x, --text=\u2013x",
  })
  void anOptionIsWhatWasTypedBeforeAnEditorChangedIt(String copied, String typed) {
    assertThat(TypographicCharacters.option(copied)).isEqualTo(typed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--nodes", "-nodes", "\u2013", "\u20135s", "a\u2013b", "", "--text=\u2013"})
  void otherWordsStayAsTheyAre(String word) {
    assertThat(TypographicCharacters.option(word)).isEqualTo(word);
  }

  @Test
  void arrowsAndBarsStandAlone() {
    for (String copied :
        List.of("node1 \u2192 node2", "node1\u2013>node2", "node1->node2", "node1 \u2014> node2")) {
      assertThat(TypographicCharacters.arrows(List.of(copied.split(" "))))
          .containsExactly("node1", "->", "node2");
    }
    assertThat(TypographicCharacters.arrows(List.of("node1", "\u2194", "client", "5ms", "+-2ms")))
        .containsExactly("node1", "<->", "client", "5ms", "+-2ms");
    assertThat(TypographicCharacters.arrows(List.of("a<\u2013>b")))
        .containsExactly("a", "<->", "b");
    assertThat(TypographicCharacters.bars(List.of("a,b\u2502c", "|", "d")))
        .containsExactly("a,b", "|", "c", "|", "d");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      value = {
        "leader==\u201Cnode1\u201D # leader=='node1'",
        "term \u2265 2 && term \u2260 5 # term >= 2 && term != 5",
        "files \u2212 1 == 0 # files - 1 == 0",
        "leader == '\u201Ca\u201D \u2013 b' # leader == '\u201Ca\u201D \u2013 b'",
      })
  void conditionsHaveAsciiQuotesAndOperators(String copied, String typed) {
    assertThat(TypographicCharacters.condition(copied)).isEqualTo(typed);
  }
}
