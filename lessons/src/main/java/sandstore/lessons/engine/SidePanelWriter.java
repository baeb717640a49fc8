package sandstore.lessons.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lab.SidePanel;
import sandstore.lab.SidePanel.Kind;
import sandstore.lab.SidePanel.Piece;
import sandstore.lessons.engine.TaskWatch.CheckStatus;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * Writes the side panel: the present screen up to the learner's place, with the state of its
 * checks.
 */
final class SidePanelWriter {
  private final LessonPlayer player;
  private final LessonPosition position;
  private final Optional<CheckEvaluator> evaluator;
  private final Lesson lesson;

  private final List<Piece> pieces = new ArrayList<>();

  /** Verdicts of predictions. They follow the task, because a small panel shows only its end. */
  private final List<Piece> verdicts = new ArrayList<>();

  private Optional<Obstacle> obstacle = Optional.empty();
  private String view = "";
  private String suggests = "";

  /**
   * @param position a copy, since a command may go on while the panel is written
   */
  SidePanelWriter(LessonPlayer player, LessonPosition position) {
    this.player = player;
    this.position = position;
    this.evaluator = player.checks().at(position);
    this.lesson = position.lesson();
  }

  SidePanel write(String where) {
    if (position.stopped()) {
      add(Kind.ONWARD, "the lab stopped the idle cluster; `lesson reset` starts this screen again");
      return new SidePanel(where, position.now().title(), view, "lesson reset", pieces);
    }
    int back = position.back();
    if (back > 0) {
      int passed = Math.max(0, position.screen() - back);
      Lesson.Screen screen = lesson.screens().get(passed);
      player.values().shown(passed).forEach(this::addReadOnly);
      add(Kind.ONWARD, "an earlier screen; `next` goes forward, `task` returns to your place");
      return new SidePanel(where, screen.title(), view, "", pieces, true, SidePanel.Focus.NONE);
    }
    List<ScreenPart> parts = player.values().shown(position.screen());
    int reached = Math.min(position.part(), parts.size() - 1);
    for (int i = 0; i <= reached; i++) {
      part(parts.get(i), i < position.part());
    }
    addVerdicts();
    addNextStep();
    return new SidePanel(
        where, position.now().title(), view, suggests, pieces, false, SidePanel.Focus.NONE);
  }

  private void add(Kind kind, String text) {
    if (!text.isBlank()) {
      pieces.add(new Piece(kind, text));
    }
  }

  private void addVerdicts() {
    pieces.addAll(verdicts);
    verdicts.clear();
  }

  private void part(ScreenPart part, boolean passed) {
    if (part instanceof ScreenPart.Question question) {
      question(question, passed);
    } else if (part instanceof ScreenPart.Task task) {
      add(task.byLearner() ? Kind.TASK : Kind.PROSE, task.text());
      checks(task, !passed);
      addVerdicts();
    } else {
      addReadOnly(part);
    }
  }

  /** Adds a part that is only read. */
  private void addReadOnly(ScreenPart part) {
    if (part instanceof ScreenPart.Prose prose) {
      add(Kind.PROSE, prose.markdown());
    } else if (part instanceof ScreenPart.Look look) {
      view = look.view();
      add(Kind.LOOK, look.text());
    } else if (part instanceof ScreenPart.Typing typing) {
      typing.lines().stream()
          .filter(TypedLine::isShown)
          .forEach(t -> add(Kind.TYPED, "the lesson typed `" + t.text() + "`"));
    } else if (part instanceof ScreenPart.Question question) {
      add(Kind.PROSE, question.text() + "\n\n" + question.because());
    } else if (part instanceof ScreenPart.Task task) {
      add(Kind.PROSE, task.text());
    }
  }

  /** Adds a question. Its choices disappear when one was taken. */
  private void question(ScreenPart.Question question, boolean answered) {
    StringBuilder text = new StringBuilder(question.text());
    if (answered) {
      var answer = evaluator.flatMap(e -> e.answerTo(question.id()));
      answer.ifPresent(a -> text.append(" (noted: " + a + ")"));
    } else {
      question.choices().forEach((key, choice) -> text.append("\n\n**" + key + "**  " + choice));
    }
    add(Kind.QUESTION, text.toString());
    List<Piece> target = question.when().isPresent() ? verdicts : pieces;
    player.checks().graded().stream()
        .filter(g -> g.question().id().equals(question.id()))
        .map(
            g ->
                (player.checks().evidence(question) + "\n\n").stripLeading()
                    + player.texts().verdict(g)
                    + "\n\n"
                    + g.question().because())
        .forEach(verdict -> target.add(new Piece(Kind.GRADED, verdict)));
  }

  private void checks(ScreenPart.Task task, boolean current) {
    if (evaluator.isEmpty()) {
      return;
    }
    List<CheckStatus> statuses = evaluator.get().statuses(task.id());
    TaskHelp help = new TaskHelp(player.lab(), position, task, evaluator.get());
    for (CheckStatus s : statuses) {
      Kind kind = s.met() ? Kind.TICKED : s.broken() ? Kind.BROKEN : Kind.OPEN;
      if (task.byLearner() || kind != Kind.OPEN) {
        add(kind, current ? help.label(s) : LessonText.label(s));
      }
    }
    if (!current) {
      return;
    }
    List<String> given =
        help.hints().stream()
            .filter(h -> !isDone(task) && player.hints().wasRead(task.id(), h.number()))
            .map(TaskHelp.NumberedHint::markdown)
            .toList();
    player.values().hints(position.screen(), task.id(), given).forEach(h -> add(Kind.HINT, h));
    suggests = suggestedLine(task, statuses);
    boolean wasHinted = given.stream().anyMatch(hint -> hint.contains(help.nextLine()));
    if ((wasHinted || !suggests.isEmpty()) && !task.guidance().steps().isEmpty()) {
      suggests = help.nextLine();
    }
    obstacle = help.obstacle();
    if (obstacle.isPresent()) {
      suggests = obstacle.get().remedy();
      view = ""; // a remedy need not be watched
    }
  }

  /**
   * The line that meets the first open check; empty if the lesson suggests none. In format 2, an
   * open check without a line means that the learner must wait.
   */
  private String suggestedLine(ScreenPart.Task task, List<CheckStatus> statuses) {
    for (CheckStatus open : statuses.stream().filter(s -> !s.met()).toList()) {
      NamedCondition check = open.check();
      var offer = task.offers().stream().filter(o -> o.name().equals(check.name())).findFirst();
      if (offer.isPresent() || (lesson.format() > 1 && check.kind() == NamedCondition.Kind.CHECK)) {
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

  private void addNextStep() {
    Optional<ScreenPart.Task> task = position.current(ScreenPart.Task.class);
    if (position.over()) {
      add(Kind.PROSE, "**done: " + lesson.title() + "**");
      LessonText.summary(lesson, player.progress()).forEach(text -> add(Kind.PROSE, text));
    } else if (position.atTheEndOfTheScreen()) {
      offerNextScreen();
    } else if (position.current(ScreenPart.Question.class).isPresent()) {
      add(Kind.ONWARD, "type the letter of your answer, and press Enter");
    } else if (task.filter(this::isDone).isPresent()) {
      suggests = "next";
      add(Kind.ONWARD, "done; `next` goes on");
    } else if (obstacle.isPresent()) {
      add(Kind.QUESTION, obstacle.get().advice());
    } else if (task.filter(t -> t.guidance().unaided()).isPresent()) {
      add(Kind.ONWARD, "`hint` helps; `solution` shows one way");
    } else if (task.filter(ScreenPart.Task::byLearner).isPresent()) {
      add(Kind.ONWARD, "`hint` helps, step by step");
    }
  }

  /** At the end of the last screen, the lesson is about to finish. */
  private void offerNextScreen() {
    if (!position.onTheLastScreen()) {
      suggests = "next";
      add(Kind.ONWARD, "`next` goes on to: " + lesson.screens().get(position.screen() + 1).title());
    }
  }

  private boolean isDone(ScreenPart.Task task) {
    return evaluator.filter(e -> e.done(task.id())).isPresent();
  }
}
