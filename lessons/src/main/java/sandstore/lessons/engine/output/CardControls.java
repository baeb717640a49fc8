// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.output;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPicture;
import sandstore.lab.card.CardPosition;
import sandstore.lessons.card.CardLines;
import sandstore.lessons.engine.checks.ScreenChecks;
import sandstore.lessons.engine.checks.TaskHelp;
import sandstore.lessons.engine.checks.TaskWatch.CheckStatus;
import sandstore.lessons.engine.input.Audience;
import sandstore.lessons.engine.machine.LessonState;
import sandstore.lessons.engine.machine.LessonStep;
import sandstore.lessons.engine.machine.LessonSteps;
import sandstore.lessons.engine.machine.Phase;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * Adds to the reader's card what the reader can do now: go on, type a suggested line, or ask for
 * help.
 *
 * @param printed whether the card is for the prompt, where its height has no limit
 */
public record CardControls(
    Lab lab,
    LessonSteps steps,
    LessonState state,
    ScreenChecks checks,
    GivenHints hints,
    Audience audience,
    boolean printed) {
  /** The number of the card, and whether a question is open or the cluster is being prepared. */
  public static CardPosition position(LessonSteps steps, LessonState state, Card card) {
    Lesson lesson = steps.lesson();
    LessonStep step = steps.get(state.place());
    CardPosition.Status status =
        switch (state.phase()) {
          case ASKING -> CardPosition.Status.ASKING;
          case RESTORING, REPLAYING -> CardPosition.Status.PREPARING;
          case PLAYING ->
              step.line().filter(TypedLine::quiet).isPresent()
                  ? CardPosition.Status.PREPARING
                  : CardPosition.Status.SHOWN;
          default -> CardPosition.Status.SHOWN;
        };
    String place = lesson.isPuzzle() ? "goal" : card.number() + "/" + card.count();
    return new CardPosition(lesson.id(), state.phase() == Phase.FINISHED ? "done" : place, status);
  }

  static List<Card.Tick> checklist(
      List<CheckStatus> statuses, Function<CheckStatus, String> label) {
    return statuses.stream()
        .map(status ->
            new Card.Tick(
                status.met()
                    ? Card.TickState.TICKED
                    : status.broken() ? Card.TickState.BROKEN : Card.TickState.OPEN,
                label.apply(status)))
        .toList();
  }

  /**
   * Returns the card with its position and its controls.
   *
   * @param busy whether a command is moving the lesson
   */
  public Card addTo(Card read, boolean busy) {
    CardPosition where = position(steps, state, read);
    Card.Builder card = read.toBuilder().where(where).presented(audience.isPresent());
    if (state.phase() == Phase.STOPPED) {
      String reset = steps.lesson().kind() + " reset";
      return Card.builder(Card.Kind.TEXT)
          .where(where)
          .title(read.title())
          .text("The lab stopped the idle cluster. `" + reset + "` starts this screen again.")
          .suggestion(reset)
          .onward(reset)
          .build();
    }
    if (busy || !read.onward().isEmpty()) {
      return card.onward(busy ? "" : read.onward()).build();
    }
    if (read.kind() == Card.Kind.END) {
      return card.onward("course").build();
    }
    switch (state.phase()) {
      case NOT_READY ->
          card.notice("The cluster is not ready; `retry` tries again.")
              .suggestion("retry")
              .actions(List.of("retry"));
      case ASKING -> card.actions(List.of("skip"));
      case LINE_FAILED ->
          blocked(card, "A line of the lesson did not succeed. `next` tries it again");
      case NOT_YET -> blocked(card, "This has not happened yet. `next` waits again");
      case WORKING -> {
        ScreenPart.Task task = steps.task(steps.get(state.place()));
        checks.findHelp(task).ifPresent(help -> openTask(card, read, task, help));
      }
      default -> practice(card.onward("next").suggestion("next"), read);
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
    if (lab.view().clock().isStopped() == stops) {
      card.checklist(
          read.checklist().stream()
              .map(tick -> new Card.Tick(Card.TickState.TICKED, tick.label()))
              .toList());
    } else {
      card.suggestion(stops ? "clock stop" : "clock run");
    }
  }

  private void openTask(Card.Builder card, Card read, ScreenPart.Task task, TaskHelp help) {
    List<CheckStatus> statuses = help.statuses();
    card.actions(actions(task))
        .suggestion(suggestion(task, statuses, help))
        .checklist(checklist(statuses, help::label));
    if (!printed && !CardLines.fits(card.build())) {
      card.checklist(read.checklist()); // without what each check needs
    }
    CardPicture picture = read.picture();
    // A remedy need not be watched, so the card names no view.
    help.obstacle()
        .ifPresent(obstacle ->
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
    if (audience.canShowLine(steps.lesson(), task)) {
      lines.add("show");
    }
    if (!steps.lesson().isPuzzle()) {
      lines.add("skip");
    }
    return lines;
  }

  /** A line that the learner must find is suggested only after a hint has named it. */
  private String suggestion(ScreenPart.Task task, List<CheckStatus> statuses, TaskHelp help) {
    String offered = suggestedLine(task, statuses);
    boolean hinted =
        help.hints().stream()
            .anyMatch(hint ->
                hints.wasRead(task.id(), hint.number())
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
          || (steps.lesson().format() > 1 && check.kind() == NamedCondition.Kind.CHECK)) {
        return offer.map(NamedCondition::condition).filter(line -> !repeatsJob(line)).orElse("");
      }
    }
    return "";
  }

  /** A job needs a moment to meet its check. Meanwhile, its line would start a second job. */
  private boolean repeatsJob(String line) {
    return line.endsWith("&") && lab.jobs().runs(line.substring(0, line.length() - 1).strip());
  }
}
