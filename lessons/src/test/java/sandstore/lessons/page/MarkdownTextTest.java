package sandstore.lessons.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import sandstore.lab.reply.Style;

/** Markdown, and how it looks in 40 columns. */
class MarkdownTextTest {
  private static String plain(String markdown) {
    return MarkdownText.lines(markdown, 41).stream()
        .map(Style::strip)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void aLongCommandIsNotBrokenBeforeAValueOrAnAmpersand() {
    assertThat(plain("`append --text a-long-order-for-me /bill &`"))
        .isEqualTo("append --text a-long-order-for-me\n/bill &");
    assertThat(plain("`append --text a-long-order /my-bill --at node1`")).endsWith("\n--at node1");
  }

  @Test
  void eachKindOfBlockHasItsShape() {
    assertThat(
            plain(
                """
                A `paragraph` with **words**, *broken* between them, and `code`.

                - one
                - two, which is too long for a single line here

                1. first
                2. second

                > A quotation that goes on and on, over lines.

                ```
                as it  stands
                ```

                | nodes | majority |
                |---|---|
                | 3 | two |
                | 12 | seven, as every one can work out for oneself |
                """))
        .isEqualTo(
            """
            A paragraph with words, broken between
            them, and code.

              - one
              - two, which is too long for a single
                line here

              1. first
              2. second

            │ A quotation that goes on and on, over
            │ lines.

                as it  stands

              nodes  majority
              3      two
              12     seven, as every one can work
                     out for oneself\
            """);
  }

  @Test
  void aCommandIsBrokenOnlyIfNoLineCanHoldIt() {
    String command = "append --text cake /bill --at node1 --timeout 4s";
    String text = "Now order a cake: `" + command + "`";

    assertThat(MarkdownText.lines(text, 60)).map(Style::strip).contains(command);
    assertThat(MarkdownText.lines("`mkdir /left --at node1 --timeout 3s`", 30))
        .map(Style::strip)
        .containsExactly("mkdir /left --at node1", "--timeout 3s");
  }

  @Test
  void stylesAreOfWordsAndNothingElseReachesTheTerminal() {
    assertThat(MarkdownText.lines("a `b c` **d**", 80).get(0))
        .isEqualTo("a " + Style.NODE.of("b c") + " " + Style.STRONG.of("d"));
    assertThat(MarkdownText.lines("&#27;[31m and <b>html</b>", 80).get(0)).doesNotContain("\u001b");
  }
}
