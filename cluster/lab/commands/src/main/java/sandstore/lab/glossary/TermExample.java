// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.glossary;

import com.google.common.base.CaseFormat;
import com.google.common.collect.Lists;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.condition.JobStates;
import sandstore.lab.condition.ValueExpression;
import sandstore.lab.condition.ValueWatch;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;

/**
 * Finds the example of a term in a cluster: the latest event or message of a kind, or a text with
 * present values.
 */
public final class TermExample {
  private static final Pattern VALUE = Pattern.compile("\\{([^}]+)}");

  private TermExample() {}

  /** Empty if the cluster has shown no example. */
  public static Optional<String> of(Term term, EventTimeline events) {
    String[] words = term.example().split(" ", 2);
    return switch (words[0]) {
      case "event" -> {
        Event.KindCase kind =
            Event.KindCase.valueOf(
                CaseFormat.UPPER_CAMEL.to(CaseFormat.UPPER_UNDERSCORE, words[1]));
        yield latest(events, e -> e.getKindCase() == kind);
      }
      case "message" -> latest(events, e -> e.getRpcSent().getKind().equals(words[1]));
      default -> filled(term.example(), events.viewAt(events.last()));
    };
  }

  private static Optional<String> latest(EventTimeline events, Predicate<Event> which) {
    return LongStream.iterate(events.last(), n -> n >= events.first(), n -> n - 1)
        .mapToObj(events::event)
        .flatMap(Optional::stream)
        .filter(e -> which.test(e.event()))
        .findFirst()
        .or(() ->
            Lists.reverse(events.retained()).stream()
                .filter(e -> which.test(e.event()))
                .findFirst())
        .map(e -> EventSentence.of(e.event()) + " (e" + e.order() + ")");
  }

  private static Optional<String> filled(String template, ClusterView view) {
    String text = template;
    for (Matcher place = VALUE.matcher(template); place.find(); ) {
      try {
        Optional<String> value =
            new ValueWatch(ValueExpression.compile(place.group(1)), view)
                .value(view, JobStates.NONE);
        if (value.isEmpty()) {
          return Optional.empty();
        }
        text = text.replace(place.group(), value.get());
      } catch (ConditionException e) {
        throw new IllegalStateException("the glossary has a wrong example: " + template, e);
      }
    }
    return Optional.of(text);
  }
}
