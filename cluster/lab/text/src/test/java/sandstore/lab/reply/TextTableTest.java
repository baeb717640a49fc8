package sandstore.lab.reply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TextTableTest {
  @Test
  void aStyleTakesNoRoom() {
    String row =
        TextTable.row("%-7s|%6s|%s|%4.1f", Style.NODE.of("node1"), Style.BAD.of(12), "$1 %s", 0.25);
    assertThat(Style.strip(row)).isEqualTo("node1  |    12|$1 %s| 0.3");
    assertThat(Style.strip(TextTable.pad(Style.DIM.of("ab"), 4))).isEqualTo("ab  ");
  }

  @Test
  void aWideCellIsNotCut() {
    assertThat(TextTable.row("%-2s %s", "node10", "x")).isEqualTo("node10 x");
    assertThat(TextTable.pad("node10", 2)).isEqualTo("node10");
  }
}
