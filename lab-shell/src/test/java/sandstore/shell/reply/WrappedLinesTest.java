package sandstore.shell.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.lab.reply.Style;

class WrappedLinesTest {
  @Test
  void aCommandKeepsItsOptionsAndItsAmpersandBesideTheirWords() {
    assertThat(WrappedLines.lines("append --text pie /bill &", 24))
        .containsExactly("append --text pie", "  /bill &");
    assertThat(WrappedLines.lines("cat /bill --at node1", 16))
        .containsExactly("cat /bill", "  --at node1");
  }

  private static List<String> lines(String text, int columns) {
    return WrappedLines.lines(text, columns).stream().map(Style::strip).toList();
  }

  @Test
  void whatFitsComesBackAsItIs() {
    String styled = Style.NODE.of("node1") + " leads";
    assertThat(WrappedLines.lines(styled, 11)).containsExactly(styled);
    assertThat(WrappedLines.lines("", 11)).containsExactly("");
  }

  @Test
  void linesBreakBetweenWordsAndKeepTheirColumn() {
    assertThat(lines("node5 heard nothing from node3 for 3235 ms", 20))
        .containsExactly("node5 heard nothing", "  from node3 for", "  3235 ms");
    assertThat(lines("  kill   Ends node processes at once", 30))
        .containsExactly("  kill   Ends node processes", "         at once");
  }

  @Test
  void aWordThatIsTooWideIsCut() {
    assertThat(lines("/a/very/long/path/to/a/file", 10))
        .containsExactly("/a/very/lo", "  ng/path/", "  to/a/fil", "  e");
  }

  @Test
  void stylesGoOnInTheNextLine() {
    List<String> lines = WrappedLines.lines(Style.DIM.of("one two"), 5);
    assertThat(lines).hasSize(2).allMatch(l -> l.contains("\u001b[2m"));
  }

  @Test
  void theRowsOfATableContinueInOneColumn() {
    List<String> table =
        List.of(
            "  a follower term 1 committed 12 applied 12",
            "  b leader   term 1 committed 12 applied 12",
            "  c follower term 1 committed 12 applied 12",
            "faults: none on links and disks; not running: d");
    assertThat(WrappedLines.lines(table, 39))
        .containsExactly(
            "  a follower term 1 committed 12",
            "             applied 12",
            "  b leader   term 1 committed 12",
            "             applied 12",
            "  c follower term 1 committed 12",
            "             applied 12",
            "faults: none on links and disks; not",
            "  running: d");
  }

  @Test
  void theGapsOfATableShrinkBeforeItsRowsWrap() {
    List<String> table =
        List.of(
            "node       chunks        used", Style.NODE.of("node1") + "           3     8.6 MiB");
    assertThat(WrappedLines.lines(table, 29)).isEqualTo(table);
    assertThat(WrappedLines.lines(table, 22))
        .containsExactly("node   chunks     used", Style.NODE.of("node1") + "       3  8.6 MiB");
    assertThat(WrappedLines.lines(table, 20)).startsWith("node  chunks    used");
  }

  @Test
  void aWideTableOfShortCellsContinuesBelow() {
    List<String> table =
        List.of(
            "/big has 1 chunk",
            "chunk   node1  node2  node3  node4  node5",
            "0       a      b      c      d      e");
    assertThat(WrappedLines.lines(table, 28))
        .containsExactly(
            "/big has 1 chunk",
            "chunk  node1  node2  node3",
            "0      a      b      c",
            "chunk  node4  node5",
            "0      d      e");
  }

  @Test
  void anErrorIsNoRowOfATable() {
    assertThat(
            WrappedLines.lines(
                List.of("  typed   ls", "  failed: no answer within two seconds"), 30))
        .endsWith("  seconds");
  }

  @Test
  void aLineWithThousandsOfWordsIsWrapped() {
    assertThat(lines("word ".repeat(10_000).strip(), 52)).hasSize(1_000);
  }
}
