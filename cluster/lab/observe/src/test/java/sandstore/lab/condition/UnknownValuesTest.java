package sandstore.lab.condition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelLateFunctionBindings;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.condition.ConditionResult.Truth;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.Trace;

/** What an unknown value makes of each operator and macro, and what it never does. */
class UnknownValuesTest {
  /**
   * Node4 leads term 3, but of its votes only two of three were heard of; node5 has yet to speak;
   * chunks were not counted.
   */
  private static ClusterView view() {
    return new Trace().up("raft", 5).wins(1, 1, 2, 3).wins(4, 3, 2).spawned(5).view();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        // Maps and lists with an unknown value in them, on either side, the same or not.
        "elections[1].tally == {'node4': 3} ; UNKNOWN",
        "elections[1].tally != {'node4': 3} ; UNKNOWN",
        "{'node4': 3} == elections[1].tally ; UNKNOWN",
        "{'node4': 3} != elections[1].tally ; UNKNOWN",
        "!(elections[1].tally == {'node4': 3}) ; UNKNOWN",
        "elections[1].tally == {} ; UNKNOWN",
        "elections[1].tally != {'node1': 3, 'node2': 0} ; UNKNOWN",
        "elections[1].tally == elections[1].tally ; UNKNOWN",
        "elections[1].tally != elections[0].tally ; UNKNOWN",
        "elections[0].tally == {'node1': 3} ; TRUE",
        "elections[0].tally != {'node1': 3} ; FALSE",
        "elections[0] == elections[0] ; TRUE",
        "elections == elections ; UNKNOWN",
        "elections == [] ; UNKNOWN",
        "nodes == nodes ; UNKNOWN",
        "nodes != [] ; UNKNOWN",
        "nodes == [nodes[0]] ; UNKNOWN",
        "[nodes[0]] != nodes ; UNKNOWN",
        "nodes[4] == nodes[0] ; UNKNOWN",
        "nodes[0] != nodes[4] ; UNKNOWN",
        "nodes[0] == nodes[0] ; TRUE",
        "nodes[0] == nodes[1] ; FALSE",
        "node('node5') == node('node5') ; UNKNOWN",
        "start == start ; UNKNOWN",
        "health == health ; TRUE",
        // Literals.
        "[1, underReplicated] == [2, 1] ; UNKNOWN",
        "[1, underReplicated].size() == 2 ; UNKNOWN",
        "{'a': underReplicated} == {'b': 1} ; UNKNOWN",
        "{'a': {'b': elections[1].tally}} == {'a': {'b': {'node1': 1}}} ; UNKNOWN",
        "{'a': [elections[1].tally]} != {'a': [{'node1': 1}]} ; UNKNOWN",
        // in: elements of a list, keys of a map.
        "underReplicated in [1, 2] ; UNKNOWN",
        "!(underReplicated in [1, 2]) ; UNKNOWN",
        "1 in [1, underReplicated] ; UNKNOWN",
        "nodes[0] in nodes ; UNKNOWN",
        "nodes[4] in nodes ; UNKNOWN",
        "nodes[4] in [nodes[0]] ; UNKNOWN",
        "elections[1].tally in [elections[0].tally] ; UNKNOWN",
        "{'node1': 3} in elections.map(e, e.tally) ; UNKNOWN",
        "nodes[0] in [nodes[0], nodes[1]] ; TRUE",
        "'node4' in elections[1].tally ; TRUE",
        "'node2' in elections[1].tally ; FALSE",
        "'node4' in elections[1].tally.map(k, k) ; TRUE",
        "1 in {1: 2} && !(2 in {1: 2}) && 1 in [2, 1] ; TRUE",
        // Sizes and fields are known, whatever the values.
        "size(nodes) == 5 && nodes.size() == 5 ; TRUE",
        "size(elections[1].tally) == 1 ; TRUE",
        "has(nodes[4].role) ; TRUE",
        // Macros.
        "nodes.all(n, n.role != '') ; UNKNOWN",
        "nodes.all(n, n.role == 'leader') ; FALSE",
        "nodes.exists(n, n.role == 'leader') ; TRUE",
        "nodes.exists(n, n.role == 'candidate') ; UNKNOWN",
        "!nodes.exists(n, n.role == 'candidate') ; UNKNOWN",
        "nodes.exists_one(n, n.role == 'leader') ; UNKNOWN",
        "nodes.exists_one(n, n.id == 'node5') ; TRUE",
        "nodes.filter(n, n.role == 'leader').size() == 1 ; UNKNOWN",
        "nodes.filter(n, n.alive && n.role == 'leader').size() == 2 ; TRUE",
        "nodes.map(n, n.role).size() == 5 ; UNKNOWN",
        "nodes.map(n, n.alive, n.role) != [] ; TRUE",
        "nodes.map(n, n) == [] ; UNKNOWN",
        "elections.exists(e, e.tally == {'node1': 3}) ; TRUE",
        "elections.exists(e, e.tally == {'node4': 3}) ; UNKNOWN",
        "elections.all(e, e.tally != {'node4': 2}) ; UNKNOWN",
        // A choice needs to know by what it chooses, and what it chose.
        "underReplicated == 0 ? true : true ; UNKNOWN",
        "term == 3 ? true : underReplicated == 0 ; TRUE",
        "term == 3 ? underReplicated == 0 : true ; UNKNOWN",
        // The other side may decide.
        "nodes == [] || term == 3 ; TRUE",
        "term == 3 || nodes == [] ; TRUE",
        "nodes == [] && term == 2 ; FALSE",
        "nodes != [] || term == 2 ; UNKNOWN",
        "!(nodes == [] && term == 3) ; UNKNOWN",
        // Texts and numbers.
        "nodes[4].role.startsWith('') ; UNKNOWN",
        "nodes[4].role.contains('e') || nodes[4].role.endsWith('r') ; UNKNOWN",
        "!nodes[4].role.matches('x') ; UNKNOWN",
        "nodes[4].role + 'x' != 'x' ; UNKNOWN",
        "size(nodes[4].role) >= 0 ; UNKNOWN",
        "string(underReplicated) != 'x' ; UNKNOWN",
        "underReplicated * 0 == 0 ; UNKNOWN",
        "underReplicated < 0 || underReplicated >= 0 ; UNKNOWN",
        "elections[1].tally['node4'] > 0 ; UNKNOWN",
        "elections[1].tally.node4 > 0 ; UNKNOWN",
      })
  void anAnswerThatHangsOnOneIsUnknown(String text, Truth expected) throws ConditionException {
    ConditionResult conditionResult = Condition.compile(text).evaluate(view(), JobStates.NONE);

    assertThat(conditionResult.truth()).as(conditionResult.saw()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void noValueContradictsAnAnswerThatWasGivenBefore(long seed) throws ConditionException {
    Random random = new Random(seed);
    AnyCondition conditions = new AnyCondition(random);
    Map<String, Object> before = ConditionValues.of(view());
    Map<Truth, Integer> answers = new EnumMap<>(Truth.class);
    for (int i = 0; i < 150; i++) {
      Condition condition = Condition.compile(conditions.next());
      Truth answer = judge(condition, before);
      answers.merge(answer, 1, Integer::sum);
      for (int j = 0; j < 8 && answer != Truth.UNKNOWN; j++) {
        Object after = known(before, random);

        assertThat(judge(condition, after))
            .as("%s of %s", condition.text(), after)
            .isEqualTo(answer);
      }
    }
    assertThat(answers.values()).as("of each kind: %s", answers).hasSize(3).allMatch(n -> n > 10);
  }

  private static Truth judge(Condition condition, Object view) {
    Map<String, Object> values = new LinkedHashMap<>();
    ((Map<?, ?>) view).forEach((name, value) -> values.put((String) name, value));
    try {
      return condition.judge(values, CelLateFunctionBindings.from(nodeIn(values)));
    } catch (CelEvaluationException e) {
      return Truth.UNKNOWN; // as a condition answers
    }
  }

  @SuppressWarnings("Immutable") // the values stand while a condition is judged
  private static CelFunctionBinding nodeIn(Map<String, Object> values) {
    return CelFunctionBinding.from(
        CelEngine.overload("node"),
        String.class,
        name ->
            ((List<?>) values.get("nodes"))
                .stream()
                    .map(node -> (Map<?, ?>) node)
                    .filter(node -> name.equals(node.get("id")))
                    .map(GuardedValue::of)
                    .findFirst()
                    .orElseThrow());
  }

  /** The same with some value in each place where none was known. */
  private static Object known(Object value, Random random) {
    if (value instanceof List<?> list) {
      return list.stream().map(element -> known(element, random)).toList();
    }
    if (!(value instanceof Map<?, ?> map)) {
      return value;
    }
    Map<Object, Object> all = new LinkedHashMap<>();
    map.forEach((name, inner) ->
        all.put(name, inner == ConditionValues.UNKNOWN ? any(name, random) : known(inner, random)));
    return all;
  }

  private static Object any(Object name, Random random) {
    return List.of("role", "votedFor", "leader").contains(name)
        ? List.of("", "leader", "follower", "node4").get(random.nextInt(4))
        : (Object) (long) random.nextInt(5);
  }
}
