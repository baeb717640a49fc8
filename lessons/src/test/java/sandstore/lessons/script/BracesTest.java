package sandstore.lessons.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BracesTest {
  private static final Map<String, String> RUN =
      Map.of(
          "leader", "node3",
          "term", "7",
          "leader == 'node3' ? 'It {still} leads' : 'Another one leads'", "It still leads");

  /** What is written, what a learner reads, and what it reads as on paper. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{leader} leads. | node3 leads. | The leader leads.",
        "Now {leader} leads. | Now node3 leads. | Now the leader leads.",
        "It is over. {leader} leads. | It is over. node3 leads. | It is over. The leader leads.",
        "dead now: {leader; no node} | dead now: node3 | dead now: no node",
        "Recap: {leader; no node} leads. | Recap: node3 leads. | Recap: No node leads.",
        "In term {term} it won. | In term 7 it won. | In the term it won.",
        "The prompt says t{term}. | The prompt says t7. | The prompt says the term.",
        "The leader {leader} fell. | The leader node3 fell. | The leader fell.",
        "In {term; a later term}. | In 7. | In a later term.",
        "It lacks {node('node2').commitIndex}. | It lacks the commit index. | It lacks the commit"
            + " index.",
        "There are {nodes.size()} nodes. | There are some nodes. | There are some nodes.",
        "{leader == 'node3' ? 'It {still} leads' : 'Another one leads'; One leads}. | It still"
            + " leads. | One leads.",
        "A \\{brace} and a } | A {brace} and a } | A {brace} and a }",
        "An open {leader | An open {leader | An open {leader",
      })
  void readsAs(String written, String played, String printed) {
    assertThat(Placeholders.fill(written, b -> Optional.ofNullable(RUN.get(b.expression()))))
        .isEqualTo(played);
    assertThat(Placeholders.fill(written, b -> Optional.empty())).isEqualTo(printed);
  }

  @Test
  void whatIsShownAsItStandsHasNone() {
    String text = "{term}\n```\n{:process anna}\n```\n{leader\n  == ''\n  ? 'a' : 'b'; c}";

    assertThat(Placeholders.in(text))
        .extracting(Placeholder::expression)
        .containsExactly("term", "leader == '' ? 'a' : 'b'");
  }
}
