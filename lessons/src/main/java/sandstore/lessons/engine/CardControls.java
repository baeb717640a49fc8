// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPicture;
import sandstore.lessons.card.CardLines;
import sandstore.lessons.engine.TaskWatch.CheckStatus;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;

/**
 * Adds to the reader's card what the reader can do now: go on, type a suggested line, or ask for
 * help.
 *
 * @param position a copy, since a command may go on meanwhile
 */
record CardControls(LessonPlayer player, LessonPosition position) {
  static List<Card.Tick> checklist(
      List<CheckStatus> statuses, Function<CheckStatus, String> label) {
    return statuses.stream()
        .map(
            status ->
                new Card.Tick(
                    status.met()
                        ? Card.TickState.TICKED
                        : status.broken() ? Card.TickState.BROKEN : Card.TickState.OPEN,
                    label.apply(status)))
        .toList();
  }

  /**
   * @param where the position in words
   */
  Card addTo(Card read, String where) {
    Card.Builder card =
        read.toBuilder().position(where).presented(player.texts().audience().isPresent());
    if (position.stopped()) {
      String reset = position.lesson().kind() + " reset";
      return Card.builder(Card.Kind.TEXT, where)
          .title(read.title())
          .text("The lab stopped the idle cluster. `" + reset + "` starts this screen again.")
          .suggestion(reset)
          .onward(reset)
          .build();
    }
    if (position.isBusy()) {
      return card.onward("").build();
    }
    if (!read.onward().isEmpty()) {
      return card.build();
    }
    Optional<CheckEvaluator> evaluator = player.checks().at(position);
    Optional<ScreenPart.Task> task = position.current(ScreenPart.Task.class);
    if (read.kind() == Card.Kind.END) {
      card.onward("course");
    } else if (evaluator.isEmpty()) {
      card.notice("The cluster is not ready; `retry` tries again.")
          .suggestion("retry")
          .actions(List.of("retry"));
    } else if (where.endsWith(" ?")) {
      card.actions(List.of("skip"));
    } else if (position.current(ScreenPart.Typing.class).isPresent()) {
      blocked(card, "A line of the lesson did not succeed. `next` tries it again");
    } else if (task.isEmpty()
        || evaluator.get().done(task.get().id())
        || player.hints().skipped(task.get().id())) {
      practice(card.onward("next").suggestion("next"), read);
    } else if (task.get().byLearner()) {
      openTask(card, read, task.get(), evaluator.get());
    } else {
      blocked(card, "This has not happened yet. `next` waits again");
    }
    return card.build();
  }

  private static void blocked(Card.Builder card, String why) {
    card.notice(why + "; `retry` first restores the cluster.")
        .onward("next")
        .actions(List.of("retry", "skip"));
  }

  private void practice(Card.Builder card, Card read) {
    boolean stops = read.practice() == Card.Practice.CLOCK_STOP;
    if (!stops && read.practice() != Card.Practice.CLOCK_RUN) {
      return;
    }
    if (player.lab().view().clock().isStopped() == stops) {
      card.checklist(
          read.checklist().stream()
              .map(tick -> new Card.Tick(Card.TickState.TICKED, tick.label()))
              .toList());
    } else {
      card.suggestion(stops ? "clock stop" : "clock run");
    }
  }

  private void openTask(
      Card.Builder card, Card read, ScreenPart.Task task, CheckEvaluator evaluator) {
    List<CheckStatus> statuses = evaluator.statuses(task.id());
    TaskHelp help = new TaskHelp(player.lab(), position, task, evaluator);
    card.actions(actions(task))
        .suggestion(suggestion(task, statuses, help))
        .checklist(checklist(statuses, help::label));
    if (!CardLines.fits(card.build())) {
      card.checklist(read.checklist()); // without what each check needs
    }
    CardPicture picture = read.picture();
    // A remedy need not be watched, so the card names no view.
    help.obstacle()
        .ifPresent(
            obstacle ->
                card.notice(obstacle.advice())
                    .suggestion(obstacle.remedy())
                    .picture(
                        new CardPicture("", picture.parts(), picture.focus(), picture.marks(), 0)));
  }

  private List<String> actions(ScreenPart.Task task) {
    List<String> lines = new ArrayList<>(List.of("hint", "undo", "retry"));
    if (task.guidance().unaided()) {
      lines.add("solution");
    }
    if (player.texts().audience().canShowLine(position.lesson(), task)) {
      lines.add("show");
    }
    if (!position.lesson().isPuzzle()) {
      lines.add("skip");
    }
    return lines;
  }

  /** A line that the learner must find is suggested only after a hint has named it. */
  private String suggestion(ScreenPart.Task task, List<CheckStatus> statuses, TaskHelp help) {
    String offered = suggestedLine(task, statuses);
    boolean hinted =
        help.hints().stream()
            .anyMatch(
                hint ->
                    player.hints().wasRead(task.id(), hint.number())
                        && hint.markdown().contains(help.nextLine()));
    return (hinted || !offered.isEmpty()) && !task.guidance().steps().isEmpty()
        ? help.nextLine()
        : offered;
  }

  /**
   * The line that meets the first open check; empty if the lesson suggests none. In format 2, an
   * open check without a line means that the learner must wait.
   */
  private String suggestedLine(ScreenPart.Task task, List<CheckStatus> statuses) {
    for (CheckStatus open : statuses.stream().filter(s -> !s.met()).toList()) {
      NamedCondition check = open.check();
      var offer = task.offers().stream().filter(o -> o.name().equals(check.name())).findFirst();
      if (offer.isPresent()
          || (position.lesson().format() > 1 && check.kind() == NamedCondition.Kind.CHECK)) {
        return offer.map(NamedCondition::condition).filter(line -> !repeatsJob(line)).orElse("");
      }
    }
    return "";
  }

  /** A job needs a moment to meet its check. Meanwhile, its line would start a second job. */
  private boolean repeatsJob(String line) {
    return line.endsWith("&")
        && player.lab().jobs().runs(line.substring(0, line.length() - 1).strip());
  }
}
