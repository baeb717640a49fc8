// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.proto.RuleApplied;
import sandstore.rules.RaftRule;

final class PredictionEvidenceTest {
  private final Story story = Story.ofFive();
  private final ClusterView before = story.view();

  private boolean dropsRefusalOfTerm2(RaftRule rule) {
    Event refusal =
        Event.newBuilder()
            .setNode("node2")
            .setRuleApplied(RuleApplied.newBuilder().setRule(rule.id()).setTerm(2))
            .build();
    return new PredictionEvidence(before, story.view(), List.of()).isOutdated(refusal);
  }

  @Test
  void namedEvidenceHasTheLatestMatchOfEachCallInTheOrderOfTheCalls() {
    Event first = applied("first");
    Event earlier = applied("second").toBuilder().setNode("node1").build();
    Event second = applied("second");
    assertThat(
            new PredictionEvidence(before, before, List.of())
                .matches(
                    "seen('RuleApplied', event.rule == 'first') && seen('NodeExited', true)"
                        + " && seen('RuleApplied', event.rule == 'second')",
                    List.of(earlier, second, first, applied("other"))))
        .containsExactly(first, second);
  }

  private static Event applied(String rule) {
    return Event.newBuilder().setRuleApplied(RuleApplied.newBuilder().setRule(rule)).build();
  }

  @Test
  void aRefusedPreVoteIsEvidenceUntilTheNodeEntersThatTerm() {
    assertThat(dropsRefusalOfTerm2(RaftRule.LEADER_LEASE)).isFalse();

    story.exits(1).campaigns(2, 2).votes(3, 2, 2).votes(4, 2, 2).leads(2, 2);

    assertThat(dropsRefusalOfTerm2(RaftRule.LEADER_LEASE)).isTrue();
    assertThat(dropsRefusalOfTerm2(RaftRule.OLDER_LOG)).isFalse();
  }
}
