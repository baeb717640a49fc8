package sandstore.lessons.engine.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import sandstore.lab.CommandContext;
import sandstore.lab.card.Card;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lessons.card.CardLines;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.catalog.PuzzleText;
import sandstore.lessons.catalog.Recommendation;
import sandstore.lessons.engine.checks.CheckEvent;
import sandstore.lessons.engine.checks.Obstacle;
import sandstore.lessons.engine.checks.TaskWatch.CheckStatus;
import sandstore.lessons.engine.input.Audience;
import sandstore.lessons.engine.input.RaisedHands;
import sandstore.lessons.page.MarkdownText;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonSetup;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/** The texts of a lesson as lines with styles, for the terminal. */
public record LessonText(IntSupplier columns, Audience audience, String kind) {
  LessonText(IntSupplier columns, Audience audience) {
    this(columns, audience, "lesson");
  }

  /** Prints lines as the reply to a command. */
  public void print(CommandContext context, List<String> text) {
    if (!text.isEmpty()) {
      context.result(
          new ScreenResult.LessonProse(false), "lesson", Map.of("text", plain(text)), text);
    }
  }

  /** Prints lines that a card shows, too. */
  public void printCard(CommandContext context, List<String> text) {
    if (!text.isEmpty()) {
      context.result(new ScreenResult.LessonProse(true), "lesson", cardFields(text), text);
    }
  }

  /** The same lines as a reply that belongs to no command. */
  public static Reply onCard(List<String> text) {
    return new Reply.Result(
        "lesson", cardFields(text), text, false, new ScreenResult.LessonProse(true));
  }

  private static Map<String, Object> cardFields(List<String> text) {
    return Map.of("text", plain(text), Card.ON_CARD, true);
  }

  /** The card at which the lesson waits, for a reader who has left the picture. */
  List<String> card(Card card) {
    List<String> lines = new ArrayList<>();
    CardLines.of(card, columns.getAsInt() - 1).forEach(row -> lines.add(row.styled()));
    lines.add(Style.DIM.of("  type next to go on"));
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
                + lesson.minutes()
                + (lesson.minutes() == 1 ? " minute" : " minutes")
                + (lesson.isPuzzle() ? ", seed " + lesson.seed() : ""));
    return List.of("", Style.STRONG.of(lesson.title()) + minutes);
  }

  public List<String> heading(Lesson lesson, int screen) {
    String title = lesson.screens().get(screen).title();
    String number = lesson.number(screen);
    return List.of("", Style.GOOD.of("── " + number + " ") + Style.STRONG.of(title), "");
  }

  /** The end of a lesson: results, sources, and the next lesson. */
  public List<String> end(Lesson lesson, LearnerProgress progress) {
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(Style.GOOD.of("── done ") + Style.STRONG.of(lesson.title()));
    for (String paragraph : summary(lesson, progress)) {
      page(paragraph, 3).forEach(line -> lines.add("   " + line));
    }
    return lines;
  }

  /** The end of the guided screens. */
  public List<String> beforeUnaided(Lesson lesson, LearnerProgress progress) {
    List<String> lines = new ArrayList<>();
    score(lesson, progress).ifPresent(score -> lines.add("  " + score));
    lines.add(Style.DIM.of("  The lesson counts as done. One task is left, on a new cluster."));
    lines.addAll(more(lesson, lesson.guidedScreens() - 1));
    return lines;
  }

  /** The same as the Markdown of a card. */
  static String beforeUnaidedCard(Lesson lesson, LearnerProgress progress) {
    return "**The lesson counts as done.** "
        + score(lesson, progress).map(score -> score + ".").orElse("")
        + "\n\nOne task is left"
        + (lesson.setup().up().isPresent() ? ", on a new cluster" : "")
        + ". This time, you find the commands yourself.";
  }

  /** The {@link #summary} as the Markdown of a card. */
  static String endCard(Lesson lesson, LearnerProgress progress) {
    return summary(lesson, progress).stream()
        .map(item -> "- " + item)
        .collect(Collectors.joining("\n"));
  }

  private static Optional<String> score(Lesson lesson, LearnerProgress progress) {
    List<LearnerProgress.Prediction> all = progress.predictions(lesson.id());
    long right = all.stream().filter(LearnerProgress.Prediction::right).count();
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(
            right
                + " of "
                + EventSentence.count(all.size(), "prediction")
                + " came true (only first answers count)");
  }

  /** Results, sources, and the next lesson; each is a Markdown paragraph. */
  public static List<String> summary(Lesson lesson, LearnerProgress progress) {
    if (lesson.isPuzzle()) {
      return PuzzleText.summary(lesson, progress);
    }
    List<String> text = new ArrayList<>();
    score(lesson, progress).ifPresent(text::add);
    text.add("concepts: " + String.join(", ", lesson.concepts()));
    text.add("to read more (numbers are sections):  " + String.join(", ", lesson.sources()));
    Recommendation.of(LessonCatalog.lessons(), progress)
        .ifPresentOrElse(
            next ->
                text.add(
                    "next lesson: `lesson start %s` (%s)"
                        .formatted(
                            next.lesson().id(),
                            next.missed().isEmpty()
                                ? next.lesson().title()
                                : "follows up a wrong answer")),
            () -> text.add("next: `puzzle list`, `drill` or `exercise list`"));
    if (lesson.setup().up().isPresent()) {
      text.add("you can keep using the cluster until `lesson quit`");
    }
    return text;
  }

  public List<String> part(ScreenPart part, boolean watch) {
    List<String> lines = new ArrayList<>();
    if (part instanceof ScreenPart.Prose prose) {
      lines.addAll(page(prose.markdown()));
      lines.add("");
    } else if (part instanceof ScreenPart.Look look) {
      lines.addAll(barred(Style.NODE, "look", page(look.text(), 2)));
      String live = "  to see it live: watch " + look.view() + " (q returns)";
      lines.add(Style.DIM.of(watch ? live : "  status, votes, log and events show it as text"));
      lines.add("");
    } else if (part instanceof ScreenPart.Question question) {
      lines.addAll(question(question));
    } else if (part instanceof ScreenPart.Task task) {
      lines.addAll(task(task));
    } else if (((ScreenPart.Typing) part).lines().stream().anyMatch(TypedLine::isShown)) {
      lines.add(""); // between the replies and the next text
    }
    return lines;
  }

  private List<String> question(ScreenPart.Question question) {
    List<String> text = new ArrayList<>(page(question.text(), 2));
    text.add("");
    for (Map.Entry<String, String> choice : question.choices().entrySet()) {
      List<String> lines = page(choice.getValue(), 5);
      for (int i = 0; i < lines.size(); i++) {
        text.add((i == 0 ? Style.STRONG.of(choice.getKey()) + "  " : "   ") + lines.get(i));
      }
    }
    List<String> lines = barred(Style.WARN, "what do you think?", text);
    String how = audience.isPresent() ? "  votes, as a 12 b 7, or " : "  type ";
    String later = question.when().isPresent() ? "; you see the result after the task" : "";
    lines.add(Style.DIM.of(how + choices(question) + later));
    if (audience.isPresent()) {
      lines.add(Style.DIM.of("  with serve web, type answer to count the answers from browsers"));
    }
    return lines;
  }

  private static String choices(ScreenPart.Question question) {
    List<String> all = List.copyOf(question.choices().keySet());
    return String.join(", ", all.subList(0, all.size() - 1)) + " or " + all.get(all.size() - 1);
  }

  private List<String> task(ScreenPart.Task task) {
    if (!task.byLearner()) {
      return page(task.text());
    }
    List<String> lines = barred(Style.GOOD, "your turn", page(task.text(), 2));
    String show = audience.isPresent() ? "; show types the next line of the solution" : "";
    lines.add(
        Style.DIM.of(
            (task.guidance().unaided()
                    ? "  hint helps; solution shows one way; "
                        + (kind.equals("puzzle")
                            ? "task shows goal and state"
                            : "skip ends the lesson")
                    : "  hint helps, step by step")
                + show));
    return lines;
  }

  /** Lines with a bar at their left, and a word above them. */
  private static List<String> barred(Style style, String word, List<String> text) {
    List<String> lines = new ArrayList<>();
    lines.add(style.of("┃ " + word));
    text.forEach(l -> lines.add(style.of("┃") + " " + l));
    return lines;
  }

  public List<String> typed(TypedLine line) {
    return List.of(Style.DIM.of("  the " + kind + " types  ") + Style.NODE.of(line.text()));
  }

  /** The line that starts the lesson's cluster. */
  List<String> started(LessonSetup setup) {
    List<String> lines = new ArrayList<>();
    setup.up().ifPresent(line -> lines.addAll(typed(new TypedLine(line, false, 0))));
    if (!lines.isEmpty() && setup.pace().equals("slow")) {
      lines.add(
          Style.DIM.of(
              "  --pace slow: the nodes wait three times as long, so you can follow them"));
    }
    return lines;
  }

  /**
   * Reports that a line of the lesson did not succeed. Views show this even if they show the
   * lesson.
   */
  public void reportFailure(CommandContext context, TypedLine line, CommandResult outcome) {
    Style style = outcome.status() == 3 ? Style.WARN : Style.BAD;
    context.result(
        "typed",
        Map.of(
            "line", line.text(),
            "outcome", outcome.outcome(),
            "message", Style.strip(outcome.message())),
        "  " + style.of(outcome.outcome()) + ": " + outcome.message());
  }

  /** The text of a result of the checks, which must be no verdict. */
  public List<String> result(CheckEvent event) {
    if (event instanceof CheckEvent.Ticked ticked) {
      return List.of(Style.GOOD.of("  ✓ " + NamedCondition.words(ticked.check())));
    }
    if (event instanceof CheckEvent.Broken broken) {
      String why = ": that must not happen (event e%s); retry starts this task again";
      return List.of(
          Style.BAD.of("  ✗ " + NamedCondition.words(broken.check()))
              + why.formatted(broken.order()));
    }
    if (event instanceof CheckEvent.Stuck stuck) {
      return obstacle(Obstacle.deadEnd(stuck.mistake()));
    }
    if (event instanceof CheckEvent.Hindered hindered) {
      Obstacle found = hindered.obstacle();
      // The command that caused it may not have ended, so the remedy can still change.
      return found.isDeadEnd()
          ? obstacle(found)
          : barred(
              Style.WARN, "not as planned", page(found.text() + " `hint` shows the way back.", 2));
    }
    return ((CheckEvent.Done) event).task().byLearner()
        ? List.of(Style.GOOD.of("  done") + Style.DIM.of("   type next to go on"))
        : List.of();
  }

  public List<String> obstacle(Obstacle obstacle) {
    return barred(Style.WARN, "not as planned", page(obstacle.advice(), 2));
  }

  /** The verdict, the evidence in Markdown, and the explanation. */
  public List<String> graded(
      ScreenPart.Question question, Optional<String> answer, String right, String evidence) {
    boolean isRight = answer.equals(Optional.of(right));
    String said =
        audience
            .votes(question)
            .map(votes -> votes.share(right) + " said so: it was ")
            .orElse(
                answer.map(letter -> "You said " + letter).orElse("You skipped the question")
                    + (isRight ? ". That is right: " : ". It was "));
    List<String> text =
        new ArrayList<>(page(said + "**" + question.choice(right).replace("*", "") + "**", 2));
    text.addAll(page(evidence.isEmpty() ? "" : "Seen: " + evidence, 2));
    text.addAll(page(question.because(), 2));
    String word = question.when().isPresent() ? "your prediction" : "your answer";
    return barred(isRight ? Style.GOOD : Style.WARN, word, text);
  }

  /** The warning for a run that continues on a cluster that the lesson does not expect. */
  public List<String> offPlan() {
    return aside(
        "not as planned",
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
        "retry",
        Map.of("newCluster", newCluster),
        "you are back at the start of this task"
            + (newCluster ? ", on a new cluster" : "")
            + "; task shows it again");
  }

  /** The text beside a check's mark. A tick beside a {@code never} means that it is not true. */
  static String label(CheckStatus status) {
    boolean avoided = status.check().kind() == NamedCondition.Kind.NEVER && !status.broken();
    return (avoided ? "avoided so far: " : "") + NamedCondition.words(status.check().name());
  }

  /** Repeats a prediction. With a class, the card of the verdict shows the votes instead. */
  public void printNoted(CommandContext context, ScreenPart.Question question, String choice) {
    String alone = choice + Style.DIM.of(") " + question.choices().getOrDefault(choice, ""));
    String answer = audience.votes(question).map(RaisedHands::toString).orElse(alone);
    List<String> text = List.of(Style.DIM.of("  noted: ") + answer, "");
    if (audience.isPresent()) {
      printCard(context, text);
    } else {
      print(context, text);
    }
  }

  /** One line for each check, with what the first open one lacks, and what is in the way. */
  public List<String> statuses(TaskHelp help) {
    List<String> lines = new ArrayList<>();
    help.statuses()
        .forEach(
            s ->
                lines.add(
                    s.met() || s.broken() ? status(s) : Style.DIM.of("  · " + help.label(s))));
    help.obstacle().ifPresent(found -> lines.addAll(obstacle(found)));
    return lines;
  }

  private static String status(CheckStatus status) {
    if (status.met()) {
      return Style.GOOD.of("  ✓ " + label(status));
    }
    return status.broken()
        ? Style.BAD.of("  ✗ " + label(status))
        : Style.DIM.of("  · " + label(status));
  }

  /** One line for each check, and below each open one the values that it sees. */
  public List<String> checked(List<CheckStatus> statuses) {
    List<String> lines = new ArrayList<>();
    for (CheckStatus status : statuses) {
      lines.add(status(status));
      if (!status.met() && !status.saw().isEmpty()) {
        lines.add(Style.DIM.of("      saw " + status.saw()));
      }
    }
    return lines;
  }

  public List<String> notYet(List<CheckStatus> statuses) {
    List<String> lines = new ArrayList<>(statuses.stream().map(LessonText::status).toList());
    lines.add(Style.DIM.of("  not yet; next checks again, lesson check shows the values"));
    return lines;
  }

  /** A text that is not part of the lesson, with a bar and a word above it. */
  public List<String> aside(String word, String markdown) {
    return barred(Style.DIM, word, page(markdown, 2));
  }

  public List<String> hint(String step, int n, int of, boolean unaided) {
    if (n >= of) {
      return aside("hint", step);
    }
    String last =
        n + 1 == of
            ? "; " + (unaided ? "solution shows one way" : "retry starts the task again")
            : "";
    return barred(Style.DIM, "hint " + (n + 1) + " of " + of + last, page(step, 2));
  }

  /** The line at the end of a screen, which names the next one. */
  public List<String> more(Lesson lesson, int screen) {
    String title = lesson.screens().get(screen + 1).title();
    return List.of(Style.DIM.of("  next: ") + title + Style.DIM.of("   (type next)"));
  }

  /**
   * A screen that the learner reads again.
   *
   * @param parts as they were shown
   */
  List<String> again(Lesson lesson, int screen, List<ScreenPart> parts) {
    List<String> lines = new ArrayList<>(heading(lesson, screen));
    for (ScreenPart part : parts) {
      if (part instanceof ScreenPart.Typing typing) {
        typing.lines().stream().filter(TypedLine::isShown).forEach(t -> lines.addAll(typed(t)));
        lines.add("");
      } else if (part instanceof ScreenPart.Prose || part instanceof ScreenPart.Look) {
        lines.addAll(part(part, false));
      } else if (part instanceof ScreenPart.Question question) {
        lines.addAll(page(question.text() + "\n\n" + question.because()));
        lines.add("");
      } else if (part instanceof ScreenPart.Task task) {
        lines.addAll(page(task.text()));
        lines.add("");
      }
    }
    lines.add(Style.DIM.of("  an earlier screen; next goes forward, task returns to your place"));
    return lines;
  }

  private List<String> page(String markdown) {
    return page(markdown, 0);
  }

  private List<String> page(String markdown, int indent) {
    return MarkdownText.lines(markdown, columns.getAsInt() - indent);
  }
}
