package sandstore.lessons.engine;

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
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lessons.card.CardLines;
import sandstore.lessons.engine.TaskWatch.CheckStatus;
import sandstore.lessons.page.MarkdownText;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonSetup;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/** The texts of a lesson as lines with styles, for the terminal. */
record LessonText(IntSupplier columns, Audience audience, String kind) {
  LessonText(IntSupplier columns, Audience audience) {
    this(columns, audience, "lesson");
  }

  static final String DONE = "  done";
  static final String NO_NODE_RUNS =
      "no node is running. undo takes back your last fault, and retry restores the task";

  /** Prints lines as the reply to a command. */
  void print(CommandContext context, List<String> text) {
    if (!text.isEmpty()) {
      context.result(
          new ScreenResult.LessonProse(false), "lesson", Map.of("text", plain(text)), text);
    }
  }

  /** Prints lines that a card shows, too. */
  void printCard(CommandContext context, List<String> text) {
    if (!text.isEmpty()) {
      context.result(new ScreenResult.LessonProse(true), "lesson", cardFields(text), text);
    }
  }

  static Map<String, Object> cardFields(List<String> text) {
    return Map.of("text", plain(text), Card.ON_CARD, true);
  }

  /** The card at which the lesson waits, for a reader who has left the picture. */
  List<String> card(Card card) {
    List<String> lines = new ArrayList<>();
    CardLines.of(card, columns.getAsInt() - 1).forEach(row -> lines.add(row.styled()));
    lines.add(Style.DIM.of("  type next to go on"));
    return lines;
  }

  static List<String> plain(List<String> text) {
    return text.stream().map(Style::strip).toList();
  }

  /** The lesson's title and duration. */
  static List<String> title(Lesson lesson) {
    String minutes =
        Style.DIM.of(
            "   about "
                + lesson.minutes()
                + (lesson.minutes() == 1 ? " minute" : " minutes")
                + (lesson.isPuzzle() ? ", seed " + lesson.seed() : ""));
    return List.of("", Style.STRONG.of(lesson.title()) + minutes);
  }

  List<String> heading(Lesson lesson, int screen) {
    String title = lesson.screens().get(screen).title();
    String number = lesson.number(screen);
    return List.of("", Style.GOOD.of("── " + number + " ") + Style.STRONG.of(title), "");
  }

  /** The end of a lesson: results, sources, and the next lesson. */
  List<String> end(Lesson lesson, LearnerProgress progress) {
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(Style.GOOD.of("── done ") + Style.STRONG.of(lesson.title()));
    for (String paragraph : summary(lesson, progress)) {
      page(paragraph, 3).forEach(line -> lines.add("   " + line));
    }
    return lines;
  }

  /** The end of the guided screens. */
  List<String> beforeUnaided(Lesson lesson, LearnerProgress progress) {
    List<String> lines = new ArrayList<>();
    score(lesson, progress).ifPresent(score -> lines.add("  " + score));
    lines.add(Style.DIM.of("  The lesson counts as done. One task is left, on a new cluster."));
    lines.addAll(more(lesson.screens().get(lesson.guidedScreens()).title()));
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
  static List<String> summary(Lesson lesson, LearnerProgress progress) {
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

  List<String> part(ScreenPart part, boolean watch) {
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

  List<String> typed(TypedLine line) {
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
  void reportFailure(CommandContext context, TypedLine line, CommandResult outcome) {
    Style style = outcome.status() == 3 ? Style.WARN : Style.BAD;
    context.result(
        "typed",
        Map.of(
            "line", line.text(),
            "outcome", outcome.outcome(),
            "message", Style.strip(outcome.message())),
        "  " + style.of(outcome.outcome()) + ": " + outcome.message());
  }

  List<String> result(CheckEvent event) {
    if (event instanceof CheckEvent.Ticked ticked) {
      return List.of(Style.GOOD.of("  ✓ " + words(ticked.check())));
    }
    if (event instanceof CheckEvent.Broken broken) {
      String why = ": that must not happen (event e%s); retry starts this task again";
      return List.of(Style.BAD.of("  ✗ " + words(broken.check())) + why.formatted(broken.order()));
    }
    if (event instanceof CheckEvent.Stuck stuck) {
      return stuck(stuck.mistake());
    }
    if (event instanceof CheckEvent.Hindered hindered) {
      Obstacle found = hindered.obstacle();
      // The command that caused it may not have ended, so the remedy can still change.
      return found.isDeadEnd()
          ? obstacle(found)
          : barred(
              Style.WARN, "not as planned", page(found.text() + " `hint` shows the way back.", 2));
    }
    if (event instanceof CheckEvent.Done done) {
      return done.task().byLearner()
          ? List.of(Style.GOOD.of(DONE) + Style.DIM.of("   type next to go on"))
          : List.of();
    }
    return graded((CheckEvent.Graded) event, "");
  }

  List<String> obstacle(Obstacle obstacle) {
    return barred(Style.WARN, "not as planned", page(obstacle.advice(), 2));
  }

  /** Tells the learner about a dead end. */
  List<String> stuck(String mistake) {
    return barred(Style.WARN, "not as planned", page(deadEnd(mistake), 2));
  }

  /** The same in Markdown. */
  static String deadEnd(String mistake) {
    return "In this run, " + words(mistake) + ". Type `retry` to start this task again.";
  }

  /** The result of a prediction, in Markdown. */
  String verdict(CheckEvent.Graded graded) {
    String right = graded.right();
    String was = "**" + graded.question().choice(right).replace("*", "") + "**";
    Optional<RaisedHands> votes = audience.votes(graded.question());
    if (votes.isPresent()) {
      return votes.get().share(right) + " said so: it was " + was;
    }
    String said = graded.answer().map(a -> "You said " + a).orElse("You skipped the question");
    return said
        + (graded.answer().equals(Optional.of(right)) ? ". That is right: " : ". It was ")
        + was;
  }

  /** The verdict, the evidence in Markdown, and the explanation. */
  List<String> graded(CheckEvent.Graded graded, String evidence) {
    String right = graded.right();
    Style style = graded.answer().filter(right::equals).isPresent() ? Style.GOOD : Style.WARN;
    List<String> text = new ArrayList<>(page(verdict(graded), 2));
    text.addAll(page(evidence.isEmpty() ? "" : "Seen: " + evidence, 2));
    text.addAll(page(graded.question().because(), 2));
    boolean predicted = graded.question().when().isPresent();
    return barred(style, predicted ? "your prediction" : "your answer", text);
  }

  /** A check's name as words. */
  static String words(String check) {
    return check.replace('-', ' ');
  }

  /** The text beside a check's mark. A tick beside a {@code never} means that it is not true. */
  static String label(CheckStatus status) {
    boolean avoided = status.check().kind() == NamedCondition.Kind.NEVER && !status.broken();
    return (avoided ? "avoided so far: " : "") + words(status.check().name());
  }

  List<String> noted(ScreenPart.Question question, String choice) {
    String alone = choice + Style.DIM.of(") " + question.choices().getOrDefault(choice, ""));
    String answer = audience.votes(question).map(RaisedHands::toString).orElse(alone);
    return List.of(Style.DIM.of("  noted: ") + answer, "");
  }

  /** One line for each check. */
  List<String> statuses(List<CheckStatus> statuses) {
    return statuses.stream().map(LessonText::status).toList();
  }

  /** The same with what the first open check lacks, and what is in the way. */
  List<String> statuses(List<CheckStatus> statuses, TaskHelp help) {
    List<String> lines = new ArrayList<>();
    statuses.forEach(
        s -> lines.add(s.met() || s.broken() ? status(s) : Style.DIM.of("  · " + help.label(s))));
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
  List<String> checked(List<CheckStatus> statuses) {
    List<String> lines = new ArrayList<>();
    for (CheckStatus status : statuses) {
      lines.add(status(status));
      if (!status.met() && !status.saw().isEmpty()) {
        lines.add(Style.DIM.of("      saw " + status.saw()));
      }
    }
    return lines;
  }

  List<String> notYet(List<CheckStatus> statuses) {
    List<String> lines = new ArrayList<>(statuses(statuses));
    lines.add(Style.DIM.of("  not yet; next checks again, lesson check shows the values"));
    return lines;
  }

  /** A text that is not part of the lesson, with a bar and a word above it. */
  List<String> aside(String word, String markdown) {
    return barred(Style.DIM, word, page(markdown, 2));
  }

  List<String> hint(String step, int n, int of, boolean unaided) {
    if (n >= of) {
      return aside("hint", step);
    }
    String last =
        n + 1 == of
            ? "; " + (unaided ? "solution shows one way" : "retry starts the task again")
            : "";
    return barred(Style.DIM, "hint " + (n + 1) + " of " + of + last, page(step, 2));
  }

  List<String> more(String title) {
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
