package sandstore.lessons.engine.output;

import com.google.common.base.Joiner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lessons.card.CardSplitter;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.engine.checks.CheckEvent;
import sandstore.lessons.engine.checks.Obstacle;
import sandstore.lessons.engine.checks.TaskHelp;
import sandstore.lessons.engine.checks.TaskWatch.CheckStatus;
import sandstore.lessons.page.MarkdownText;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;
import sandstore.wire.text.English;

/**
 * The lines of a lesson at the plain prompt: its cards, and the notes between them.
 *
 * @param kind {@code lesson} or {@code puzzle}
 */
public record LessonText(CardPrinter printer, String kind) {
  /** Prints lines as the reply to a command. */
  public void print(CommandContext context, List<String> text) {
    if (!text.isEmpty()) {
      context.result(new ScreenResult.LessonProse(false), new Prose(null, plain(text)), text);
    }
  }

  /**
   * A part of a lesson. The commands lesson, puzzle, next, back, skip, show, task, answer and hint
   * print it.
   *
   * @param onCard whether the card in the picture shows the same text
   */
  @ResultKind("lesson")
  record Prose(@Nullable Boolean onCard, List<String> text) {}

  /**
   * A lesson or an exercise ran a command.
   *
   * @param message in a lesson
   * @param outcome {@code ok}, or as in {@code failure}
   */
  @ResultKind("typed")
  public record Typed(String line, @Nullable String message, String outcome) {}

  /**
   * The reply of {@code retry}.
   *
   * @param newCluster whether the task could be restored only on a new cluster
   */
  @ResultKind("retry")
  public record Retried(boolean newCluster) {}

  /** Prints lines that a card shows, too. */
  public void printCard(CommandContext context, List<String> text) {
    if (!text.isEmpty()) {
      context.result(new ScreenResult.LessonProse(true), new Prose(true, plain(text)), text);
    }
  }

  /** The same lines as a reply that belongs to no command. */
  public static Reply onCard(List<String> text) {
    return new Reply.Result(
        "lesson", new Prose(true, plain(text)), text, false, new ScreenResult.LessonProse(true));
  }

  /** The cards of one step, and what to type at the last one. */
  public List<String> step(List<Card> cards) {
    List<String> lines = new ArrayList<>();
    cards.forEach(card -> lines.addAll(printer.lines(card)));
    lines.addAll(printer.instructions(cards.get(cards.size() - 1)));
    return lines;
  }

  public static List<String> plain(List<String> text) {
    return text.stream().map(Style::strip).toList();
  }

  /** The lesson's title and duration. */
  public static List<String> title(Lesson lesson) {
    String minutes =
        Style.DIM.of(
            "   about "
                + English.count(lesson.minutes(), "minute")
                + (lesson.isPuzzle() ? ", seed " + lesson.seed() : ""));
    return List.of("", Style.STRONG.of(lesson.title()) + minutes);
  }

  public static List<String> heading(Lesson lesson, int screen) {
    String title = lesson.screens().get(screen).title();
    return List.of("", Style.GOOD.of("── ") + Style.STRONG.of(title), "");
  }

  /** The summary that follows this screen. */
  public List<String> summary(Lesson lesson, int screen, LearnerProgress progress) {
    boolean last = screen + 1 == lesson.screens().size();
    List<String> lines =
        new ArrayList<>(
            last
                ? List.of("", Style.GOOD.of("── done ") + Style.STRONG.of(lesson.title()))
                : List.of());
    lines.addAll(
        printer.lines(
            CardSplitter.of(
                new ScreenPart.Prose(LessonSummary.after(screen, lesson, progress), 0))));
    lines.addAll(last ? List.of() : more(lesson, screen));
    return lines;
  }

  /**
   * The piece of a card that one part adds.
   *
   * @param controls adds what the reader can do at a question or task
   * @param watch whether the lab has live views
   */
  public List<String> part(ScreenPart part, UnaryOperator<Card> controls, boolean watch) {
    if (part instanceof ScreenPart.Typing block) { // its replies were printed
      return block.lines().stream().anyMatch(TypedLine::isShown) ? List.of("") : List.of();
    }
    Card card = CardSplitter.of(part);
    boolean waits = card.kind() != Card.Kind.TEXT;
    List<String> lines =
        step(List.of(waits ? controls.apply(card) : card.toBuilder().checklist(List.of()).build()));
    if (part instanceof ScreenPart.Look look) {
      String live = "  to see it live: watch " + look.view() + " (q returns)";
      lines.add(Style.DIM.of(watch ? live : "  status, votes, log and events show it as text"));
    } else if (part instanceof ScreenPart.Question question && question.when().isPresent()) {
      lines.add(Style.DIM.of("  you see the result after the task"));
    }
    if (!waits && card.checklist().isEmpty()) {
      lines.add("");
    }
    return lines;
  }

  public List<String> typed(TypedLine line) {
    return List.of(Style.DIM.of("  the " + kind + " types  ") + Style.NODE.of(line.text()));
  }

  /**
   * Reports that a line of the lesson did not succeed. Views show this even if they show the
   * lesson.
   */
  public void reportFailure(CommandContext context, TypedLine line, CommandResult outcome) {
    Style style = outcome.status() == 3 ? Style.WARN : Style.BAD;
    context.result(
        new Typed(line.text(), Style.strip(outcome.message()), outcome.outcome()),
        "  " + style.of(outcome.outcome()) + ": " + outcome.message());
  }

  /** The text of a result of the checks, which must be no verdict. */
  public List<String> result(CheckEvent event) {
    if (event instanceof CheckEvent.Ticked ticked) {
      return List.of(Style.GOOD.of("  ✔ " + NamedCondition.words(ticked.check())));
    }
    if (event instanceof CheckEvent.Broken broken) {
      String why = ": that must not happen (event e%s); retry starts this task again";
      return List.of(
          Style.BAD.of("  ✘ " + NamedCondition.words(broken.check()))
              + why.formatted(broken.order()));
    }
    if (event instanceof CheckEvent.Hindered hindered) {
      Obstacle found = hindered.obstacle();
      // The command that caused it may not have ended, so the remedy can still change.
      return found.isDeadEnd()
          ? obstacle(found)
          : warning(found.text() + " `hint` shows the way back.");
    }
    return ((CheckEvent.Done) event).task().byLearner()
        ? List.of(Style.GOOD.of("  done") + Style.DIM.of("   type next to go on"))
        : List.of();
  }

  public List<String> obstacle(Obstacle obstacle) {
    return warning(obstacle.advice());
  }

  private List<String> warning(String markdown) {
    return printer.aside(Style.WARN, "not as planned", markdown);
  }

  /** The warning for a run that continues on a cluster that the lesson does not expect. */
  public List<String> offPlan() {
    return warning(
        "This run differs from the lesson's plan, so the next screens may not match what you see. If so, type `retry` at the next task.");
  }

  /** Says what has become of a skipped task. */
  public List<String> skipped(ScreenPart.Task task, boolean undone) {
    String outcome =
        undone
            ? ". The next text describes a run in which it was done"
            : ", so the lesson has done it";
    return List.of("You skipped the task" + (task.guidance().unaided() ? "" : outcome) + ".", "");
  }

  /** The reply of {@code retry}. */
  public void reportRetry(CommandContext context, boolean newCluster) {
    context.result(
        new Retried(newCluster),
        "you are back at the start of this task"
            + (newCluster ? ", on a new cluster" : "")
            + "; task shows it again");
  }

  /** Repeats a prediction: the learner's letter, or the votes of a class. */
  public static List<String> noted(
      ScreenPart.Question question, String choice, Map<String, Integer> votes) {
    String answer =
        votes.isEmpty()
            ? choice
                + Style.DIM.of(
                    MarkdownText.plain(") " + question.choices().getOrDefault(choice, "")))
            : Joiner.on(", ").withKeyValueSeparator(" ").join(votes);
    return List.of(Style.DIM.of("  noted: ") + answer, "");
  }

  /** One line for each check, and below each open one the values that it sees. */
  public List<String> checked(List<CheckStatus> statuses) {
    List<String> lines = new ArrayList<>();
    for (CheckStatus status : statuses) {
      lines.addAll(printer.ticks(CardControls.checklist(List.of(status), TaskHelp::name)));
      if (!status.met() && !status.saw().isEmpty()) {
        lines.add(Style.DIM.of("      saw " + status.saw()));
      }
    }
    return lines;
  }

  public List<String> notYet(List<CheckStatus> statuses) {
    List<String> lines =
        new ArrayList<>(printer.ticks(CardControls.checklist(statuses, TaskHelp::name)));
    lines.add(Style.DIM.of("  not yet; next checks again, lesson check shows the values"));
    return lines;
  }

  /** A text that is not part of the lesson, with a bar and a word above it. */
  public List<String> aside(String word, String markdown) {
    return printer.aside(Style.DIM, word, markdown);
  }

  public List<String> hint(String step, int n, int of, boolean unaided) {
    if (n >= of) {
      return aside("hint", step);
    }
    String last =
        n + 1 == of
            ? "; " + (unaided ? "solution shows one way" : "retry starts the task again")
            : "";
    return aside("hint " + (n + 1) + " of " + of + last, step);
  }

  /** The line at the end of a screen, which names the next one. */
  public static List<String> more(Lesson lesson, int screen) {
    String title = lesson.screens().get(screen + 1).title();
    return List.of(Style.DIM.of("  next: ") + title + Style.DIM.of("   (type next)"));
  }
}
