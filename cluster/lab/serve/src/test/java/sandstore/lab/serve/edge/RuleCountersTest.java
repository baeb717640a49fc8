// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.proto.RequestRule;

class RuleCountersTest {
  @ParameterizedTest
  @CsvSource({
    "a/*, a/b/c, true",
    "*.txt, a/b.txt, true",
    "a/b, a/bc, false",
    "a*a, a, false",
    "*b*b, a/b, false",
    "a.c, abc, false",
    "b*, ab, false"
  })
  void onlyTheStarIsSpecial(String pattern, String key, boolean matches) {
    assertThat(RuleCounters.matches(pattern, key)).isEqualTo(matches);
  }

  @Test
  void aRuleCountsOnlyItsOwnRequests() {
    assertThat(
            hits(
                RequestRule.newBuilder()
                    .addOperations("PutObject")
                    .setAfter(2)
                    .setCount(3)
                    .setRate(1),
                1))
        .containsExactly(4, 6, 8);
  }

  @Test
  void aSeedRepeatsItsChoice() {
    var rule = RequestRule.newBuilder().setRate(0.2);
    assertThat(hits(rule, 7))
        .isEqualTo(hits(rule, 7))
        .isNotEqualTo(hits(rule, 8))
        .hasSizeBetween(150, 250);
  }

  @Test
  void rulesThatDifferOnlyInTheirRateChooseIndependently() {
    RuleCounters counters = new RuleCounters();
    RequestRule rare = counters.add(RequestRule.newBuilder().setRate(0.2), 1, List.of());
    RequestRule often = counters.add(RequestRule.newBuilder().setRate(0.5), 1, List.of(rare));
    int both = 0;
    for (int i = 0; i < 2000; i++) {
      boolean first = counters.choose(rare, "GetObject", "b/k").chosen();
      boolean second = counters.choose(often, "GetObject", "b/k").chosen();
      both += first && second ? 1 : 0;
    }
    assertThat(both).isBetween(150, 250);
  }

  private static List<Integer> hits(RequestRule.Builder draft, long seed) {
    RuleCounters counters = new RuleCounters();
    RequestRule rule = counters.add(draft, seed, List.of());
    return IntStream.range(0, 1000)
        .filter(i ->
            counters.hits(counters.choose(rule, i % 2 == 0 ? "PutObject" : "GetObject", "b/k")))
        .boxed()
        .toList();
  }
}
