// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sandstore.proto.LinkRule;
import sandstore.wire.LinkRules.Decision;

final class LinkEffectsTest {
  private static final int MESSAGES = 20_000;
  private static final Link THERE = new Link(NodeId.of(1), NodeId.of(2));
  private static final LinkRule ALL =
      LinkRule.newBuilder()
          .setDelayMillis(200)
          .setJitterMillis(50)
          .setLoss(0.2)
          .setDuplicate(0.5)
          .setSeed(1)
          .build();

  private static final Predicate<Decision> SLOW = message -> message.delayMillis() > 200;

  private static boolean isDoubled(Decision message) {
    return message.copies() == 2;
  }

  @Test
  void theWordsNameAllEffects() {
    assertThat(LinkEffects.shortWords(ALL)).isEqualTo("200 ±50 ms, 20 % lost, 50 % doubled");
    assertThat(LinkEffects.longWords(ALL))
        .isEqualTo("delayed by 200 +- 50 ms, 20 % lost, 50 % doubled");
  }

  @Test
  void aLinkThatLosesEverythingCountsOnlyAsCut() {
    LinkRule total = ALL.toBuilder().setLoss(1).build();
    assertThat(LinkEffects.shortWords(total)).isEqualTo("cut");
    assertThat(LinkEffects.Effect.values())
        .filteredOn(effect -> effect.actsOn(total))
        .containsExactly(LinkEffects.Effect.CUT);
  }

  @Test
  void aPercentageIsNotRoundedToNoneOrAll() {
    assertThat(Stream.of(0.004, 0.07, 0.996, 1.0, 0.0).map(LinkEffects::percent))
        .containsExactly("0.4 %", "7 %", "99.6 %", "100 %", "0 %");
  }

  @Test
  void theEffectsOfOneLinkAreIndependent() {
    List<Decision> passed = decisions(ALL, THERE).stream().filter(d -> !d.dropped()).toList();

    assertThat((double) passed.size() / MESSAGES).isCloseTo(0.8, within(0.02));
    assertThat(share(passed, SLOW)).isCloseTo(0.5, within(0.02));
    assertThat(share(passed, LinkEffectsTest::isDoubled)).isCloseTo(0.5, within(0.02));
    assertThat(share(passed, SLOW.and(LinkEffectsTest::isDoubled))).isCloseTo(0.25, within(0.02));
  }

  @Test
  void linksWithOneSeedAreIndependent() {
    List<Decision> there = decisions(ALL, THERE);
    List<Predicate<Decision>> effects =
        List.of(Decision::dropped, SLOW, LinkEffectsTest::isDoubled);
    for (Link other : List.of(THERE.reversed(), new Link(NodeId.of(1), NodeId.of(3)))) {
      List<Decision> elsewhere = decisions(ALL, other);
      for (Predicate<Decision> one : effects) {
        for (Predicate<Decision> two : effects) {
          double both =
              IntStream.range(0, MESSAGES)
                  .filter(i -> one.test(there.get(i)) && two.test(elsewhere.get(i)))
                  .count();
          assertThat(both / MESSAGES)
              .isCloseTo(share(there, one) * share(elsewhere, two), within(0.02));
        }
      }
    }
  }

  /** Scripts and lessons name seeds, so the order of the draws is part of the interface. */
  @Test
  void aSeedKeepsTheMessagesThatItLoses() {
    var random = new SplittableRandom(1 ^ ((long) THERE.toString().hashCode() << 32));
    List<Boolean> lost = new ArrayList<>();
    while (lost.size() < MESSAGES) {
      lost.add(random.doubles(2).toArray()[0] < ALL.getLoss());
    }
    LinkRule withoutDuplicates = ALL.toBuilder().clearDuplicate().build();
    assertThat(decisions(withoutDuplicates, THERE).stream().map(Decision::dropped).toList())
        .isEqualTo(lost);
  }

  private static List<Decision> decisions(LinkRule rule, Link link) {
    LinkGate gate = new LinkGate();
    LinkRule named = rule.toBuilder().setFrom(link.from().name()).setTo(link.to().name()).build();
    gate.obey(LinkRules.of(List.of(named)));
    return Stream.generate(() -> gate.decide(link)).limit(MESSAGES).toList();
  }

  private static double share(List<Decision> messages, Predicate<Decision> which) {
    return (double) messages.stream().filter(which).count() / messages.size();
  }
}
