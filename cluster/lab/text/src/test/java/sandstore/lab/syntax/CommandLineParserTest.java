package sandstore.lab.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What was typed, and below it what it means: one command a line, each word in brackets. */
class CommandLineParserTest {
  private static final String GOLDEN =
      """
      > up raft --nodes 5
      [up] [raft] [--nodes] [5]
      > put 'my file' "a \\"b\\" c" d\\ e
      [put] [my file] [a "b" c] [d e]
      > put --text '' /empty
      [put] [--text] [] [/empty]
      > up; put a;; ; down # all of it
      [up]
      [put] [a]
      [down]
      > # nothing
      > cat a#b
      [cat] [a#b]
      > put big.iso /big &; wait job 1
      [put] [big.iso] [/big] in the background
      [wait] [job] [1]
      > put big.iso /big&
      [put] [big.iso] [/big] in the background
      > put 'a&' b
      [put] [a&] [b]
      > partition node1,node2|node3 | node4
      [partition] [node1,node2] [|] [node3] [|] [node4]
      > cut node1 <-> node2
      [cut] [node1] [<->] [node2]
      > expect leader != '' && nodes.size() == 5 || a & b
      [expect] [leader] [!=] [] [&&] [nodes.size()] [==] [5] [||] [a] [&] [b]
      > up\\
      [up]
      > put --text　“a  b” /x​ ; mkdir​ /y
      [put] [--text] [a  b] [/x]
      [mkdir] [/y]
      > put --text „it’s ‘quoted’ here“ /x
      [put] [--text] [it’s ‘quoted’ here] [/x]
      > put --text=«a b» ‘it’s c’ "“ –x ”" /it’s
      [put] [--text=a b] [it’s c] [“ –x ”] [/it’s]
      > wait nodes.exists(n, n.role == “primary”) within 5s
      [wait] [nodes.exists(n,] [n.role] [==] [primary)] [within] [5s]
      > put --text \\“a ’tis /👩‍👩‍👧
      [put] [--text] [“a] [’tis] [/👩‍👩‍👧]
      """;

  @Test
  void aLineIsTakenApartAsAPersonMeansIt() {
    List<String> out = new ArrayList<>();
    GOLDEN
        .lines()
        .filter(line -> line.startsWith("> "))
        .forEach(line -> {
          out.add(line);
          CommandLineParser.parse(line.substring(2)).forEach(s -> out.add(describe(s)));
        });
    assertThat(String.join("\n", out) + "\n").isEqualTo(GOLDEN);
  }

  private static String describe(Statement statement) {
    List<String> words = statement.words().stream().map(w -> "[" + w.text() + "]").toList();
    return String.join(" ", words) + (statement.background() ? " in the background" : "");
  }

  @Test
  void newLinesSeparateAndEndComments() {
    assertThat(CommandLineParser.parse("up # three\nstatus\n\n").stream().map(Statement::name))
        .containsExactly("up", "status");
  }

  @Test
  void whatWasTypedIsKept() {
    Statement statement = CommandLineParser.parse(" expect  leader == 'node1'  ").get(0);
    assertThat(statement.source()).isEqualTo("expect leader == 'node1'");
    assertThat(CommandLineParser.parse(statement.source())).containsExactly(statement);
  }

  @Test
  void typographicQuotesAreReadBackAsTyped() {
    Statement statement = CommandLineParser.parse("put “it's” ‘a”b’ wait leader==“x y”").get(0);
    assertThat(statement.source()).isEqualTo("put \"it's\" 'a”b' wait leader==“x y”");
    assertThat(CommandLineParser.parse("put “it's”").get(0).words())
        .isEqualTo(CommandLineParser.parse("put \"it's\"").get(0).words());
  }

  @Test
  void anOpenQuoteIsRefused() {
    assertThatThrownBy(() -> CommandLineParser.parse("put 'a b"))
        .isInstanceOf(UsageException.class)
        .hasMessage("a quote (') is not closed");
    assertThatThrownBy(() -> CommandLineParser.parse("put “a b"))
        .hasMessage("a quote (“) is not closed");
  }

  @Test
  void anOpenQuoteIsInTheLineWhereItOpens() {
    String script = "up\r\nput --text \"a /x\r\nput --text \"b\" /y\r\nput --text \"c\" /z";
    UsageException usageException =
        catchThrowableOfType(UsageException.class, () -> CommandLineParser.parse(script));
    assertThat(usageException.line()).isEqualTo(2);
    assertThat(usageException.typed()).isEqualTo("put --text \"a /x");
  }

  @Test
  void commandsKnowTheirLines() {
    String script = "up; status\n\n# no command\nput 'a\nb' /x;\n  down";
    assertThat(CommandLineParser.parse(script))
        .extracting(Statement::line)
        .containsExactly(1, 1, 4, 6);
    assertThat(CommandLineParser.parse("up\u2028status\rdown").stream().map(Statement::name))
        .containsExactly("up", "status", "down");
  }

  @Test
  void mistypedWordsHaveNeighbours() {
    List<String> known = List.of("kill", "pause", "partition", "put", "status", "ls", "rm");
    assertThat(SpellingSuggestion.to("kil", known)).containsExactly("kill");
    assertThat(SpellingSuggestion.to("stauts", known)).containsExactly("status");
    assertThat(SpellingSuggestion.to("partiton", known)).containsExactly("partition");
    assertThat(SpellingSuggestion.to("xyzzy", known)).isEmpty();
    assertThat(SpellingSuggestion.distance("abcd", "acbd")).isEqualTo(1);
  }
}
