package sandstore.lab.condition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.view.Trace;

/** Values as text reads them; node1 led term 1 and was killed, node3 leads term 2. */
class ValueExpressionTest {
  private static Trace trace() {
    return new Trace().up("raft", 5).wins(1, 1, 2, 3).exited(1).wins(3, 2, 2, 4);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "leader ; node3",
        "term ; 2",
        "start.leader ; node3",
        "leader == 'node3' ? 'it' : 'another' ; it",
        "nodes.filter(n, n.alive).map(n, n.id) ; node2, node3, node4 and node5",
        "leaders ; node3",
        "underReplicated ; ",
        "node('node9').role ; ",
        "node('node9').lastIndex ; ",
        "elections[7].leader ; ",
      })
  void readAs(String text, String read) throws ConditionException {
    ValueWatch watch = new ValueWatch(ValueExpression.compile(text), trace().view());

    assertThat(watch.value(trace().view(), JobStates.NONE).orElse(null)).isEqualTo(read);
  }

  @Test
  void theyCanHangOnWhatWasSeen() throws ConditionException {
    Trace trace = trace();
    ValueWatch watch =
        new ValueWatch(
            ValueExpression.compile("seen('VoteCast', event.term == 3) ? 'a vote' : 'no vote'"),
            trace.view());
    assertThat(watch.value(trace.view(), JobStates.NONE)).contains("no vote");

    trace.votes(4, 3, 4);
    watch.observe(trace.last());

    assertThat(watch.value(trace.view(), JobStates.NONE)).contains("a vote");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "term > 1 ; this is of type bool",
        "nodes ; this is of type list",
        "leadr ; there is no name leadr",
        "leader + ; something is missing",
      })
  void othersAreRefused(String text, String said) {
    assertThatThrownBy(() -> ValueExpression.compile(text)).hasMessageContaining(said);
  }
}
