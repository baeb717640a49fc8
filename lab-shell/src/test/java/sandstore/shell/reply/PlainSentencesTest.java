package sandstore.shell.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sandstore.lab.reply.ReceivedFields;
import sandstore.lab.reply.Reply;

class PlainSentencesTest {
  @Test
  void framesAndRulesAreLeftOut() {
    assertThat(PlainSentences.withoutDrawings("── 2 Votes")).isEqualTo("2 Votes");
    assertThat(PlainSentences.withoutDrawings("┃ What will happen?"))
        .isEqualTo("What will happen?");
    assertThat(PlainSentences.withoutDrawings("→ elections  Elections"))
        .isEqualTo("> elections  Elections");
    assertThat(PlainSentences.withoutDrawings("  indented")).isEqualTo("  indented");
  }

  @Test
  void aPictureIsDescribedAndWhatAFileHoldsIsLeftAsItIs() {
    List<String> drawn = List.of("│ box │");
    assertThat(
            PlainSentences.of(
                new Reply.Result(
                    "watch", new ReceivedFields(Map.of("sentences", List.of("a"))), drawn, false)))
        .containsExactly("a");
    assertThat(
            PlainSentences.of(new Reply.Result("cat", new ReceivedFields(Map.of()), drawn, false)))
        .isEqualTo(drawn);
    assertThat(
            PlainSentences.of(
                new Reply.Result("lesson", new ReceivedFields(Map.of()), drawn, false)))
        .containsExactly("box");
  }
}
