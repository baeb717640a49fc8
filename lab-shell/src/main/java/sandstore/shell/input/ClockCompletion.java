// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.input;

import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.cluster.clock.ClockControl;
import sandstore.lab.eventtext.HeldMessageSentences;
import sandstore.lab.view.ClusterView;
import sandstore.wire.clock.Breakpoint;

/** Completes the words of {@code clock}, whose argument depends on its action. */
final class ClockCompletion {
  private ClockCompletion() {}

  static List<CompletionOffer> next(ClusterView view, TypedWords words) {
    return switch (String.join(" ", words.before().subList(1, words.before().size()))) {
      case "" ->
          List.of(
              CompletionOffer.of("stop", "timers and messages wait"),
              CompletionOffer.of("next", "one step"),
              CompletionOffer.of("run", "at normal speed, or in slow motion"),
              CompletionOffer.of("until", "run to a breakpoint"));
      case "run" ->
          Stream.of("1", "1/3", "1/10", "1/30", "1/100").map(CompletionOffer::of).toList();
      case "next" ->
          view.heldMessages().held().stream()
              .map(held ->
                  CompletionOffer.of(held.id(), HeldMessageSentences.message(held.message())))
              .toList();
      case "until" ->
          Stream.concat(Stream.of(Breakpoint.values()).map(ClockControl::word), Stream.of("off"))
              .map(CompletionOffer::of)
              .toList();
      default -> List.of();
    };
  }
}
