// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.lab.card.Card;
import sandstore.lab.command.network.FaultRules;
import sandstore.lab.condition.StatusDocument;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.health.Problem;
import sandstore.lab.health.Problems;
import sandstore.lab.history.HistoryRecorder;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.SiteLink;
import sandstore.proto.Event;
import sandstore.proto.FaultSet;
import sandstore.proto.LinkRule;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.network.ClusterSection;
import sandstore.shell.view.screen.CardScreen;
import sandstore.shell.view.sequence.LinkRows;
import sandstore.wire.NodeId;

/** Takes the effects from the message {@link LinkRule}, so a new field fails until it has words. */
final class LinkFaultScreensTest {
  private static final LinkRule HEALTHY =
      LinkRule.newBuilder().setFrom("node1").setTo("node3").build();

  /** The screens that state the amount of each effect. */
  private static final Map<String, Function<LinkRule, Object>> DETAILED =
      Map.of(
          "status", rule -> FaultRules.describe(List.of(rule)),
          "status --json", rule -> StatusDocument.of(view(rule)).faults(),
          "events", rule -> EventSentence.of(event(rule)),
          "bug report", rule -> view(rule).describe(),
          "history", LinkFaultScreensTest::periods,
          "selected link",
              rule -> LinkRows.row(view(rule), new Selection.OfLink(NodeId.of(1), NodeId.of(3))),
          "diagram", LinkFaultScreensTest::diagram,
          "sites", rule -> SiteLink.of(Scene.five().inSites().fault(rule).now().view()),
          "page", LinkFaultScreensTest::page);

  /** The screens that only count links. */
  private static final List<Function<LinkRule, String>> COUNTING =
      List.of(
          rule -> FaultSummary.of(view(rule)),
          rule -> Problems.of(view(rule)).stream().map(Problem::headline).toList().toString());

  static Stream<FieldDescriptor> effects() {
    return LinkRule.getDescriptor().getFields().stream()
        .filter(field -> !Set.of("from", "to", "seed").contains(field.getName()));
  }

  private static LinkRule with(LinkRule rule, FieldDescriptor effect, int amount) {
    Object value =
        switch (effect.getJavaType()) {
          case BOOLEAN -> true;
          case INT -> amount;
          case LONG -> (long) amount;
          case DOUBLE -> amount / 100.0;
          default -> throw new AssertionError("no sample value for " + effect);
        };
    return rule.toBuilder().setField(effect, value).build();
  }

  @ParameterizedTest
  @MethodSource("effects")
  void eachScreenShowsTheEffectAloneAndBesideAllOthers(FieldDescriptor effect) {
    LinkRule others = HEALTHY;
    for (FieldDescriptor other : effects().toList()) {
      boolean hidesTheRest = other.getName().equals("cut");
      others = other.equals(effect) || hidesTheRest ? others : with(others, other, 11);
    }
    for (LinkRule base : List.of(HEALTHY, others)) {
      DETAILED.forEach((name, screen) -> {
        String shown = screen.apply(with(base, effect, 37)).toString();
        assertThat(shown).as(name).isNotEqualTo(screen.apply(base).toString());
        if (effect.getJavaType() != FieldDescriptor.JavaType.BOOLEAN) {
          assertThat(shown).as(name).contains("37");
        }
      });
    }
    assertThat(COUNTING)
        .noneMatch(screen -> screen.apply(with(HEALTHY, effect, 37)).equals(screen.apply(HEALTHY)));
  }

  @Test
  void totalLossIsDrawnAndCountedAsACut() {
    LinkRule cut = HEALTHY.toBuilder().setCut(true).build();
    LinkRule total = HEALTHY.toBuilder().setLoss(1).build();
    for (String name : List.of("history", "selected link", "diagram", "sites", "page")) {
      Function<LinkRule, Object> screen = Objects.requireNonNull(DETAILED.get(name));
      assertThat(screen.apply(total)).as(name).hasToString(screen.apply(cut).toString());
    }
    COUNTING.forEach(screen -> assertThat(screen.apply(total)).isEqualTo(screen.apply(cut)));
  }

  private static ClusterView view(LinkRule rule) {
    return Scene.five().fault(rule).now().view();
  }

  private static Event event(LinkRule rule) {
    return Event.newBuilder()
        .setNode("lab")
        .setFaultSet(FaultSet.newBuilder().setRule(rule))
        .build();
  }

  private static Object periods(LinkRule rule) {
    HistoryRecorder recorder = new HistoryRecorder();
    recorder.accept(event(rule));
    return recorder.history().faults().get(0).description();
  }

  /** The left part of the overview, without the list of events. */
  private static Object diagram(LinkRule rule) {
    ViewOptions overview = ViewOptions.of("overview", Theme.DARK).showing("", Card.NONE);
    return CardScreen.still(FrameSize.of("120x40"), Scene.five().fault(rule).now(), overview)
        .part(0, 0, 59, 40)
        .lines();
  }

  private static Object page(LinkRule rule) {
    PageState state = new PageState(0);
    new ClusterSection().update(state, view(rule), 0);
    return String.valueOf(Objects.requireNonNull(state.whole().get("cluster")).get("links"));
  }
}
