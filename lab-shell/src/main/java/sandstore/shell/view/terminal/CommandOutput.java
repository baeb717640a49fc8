// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import com.google.common.collect.EvictingQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lessons.course.CourseMap;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.shell.reply.WrappedLines;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.screen.ReplyArea;

/**
 * What the commands of a view have replied: the last reply, the replies beside a card, and the
 * lines that the prompt shows afterwards.
 */
final class CommandOutput {
  private static final int KEPT = 400;

  private final Consumer<String> scrollback;
  private final Queue<String> answer = EvictingQueue.create(KEPT);
  private final List<ScreenResult> requests = new ArrayList<>();
  private final JobReplies jobReplies = new JobReplies(this::show);
  private final ReplyArea replies = new ReplyArea();
  private final JobReplies announcements =
      new JobReplies(reply -> replies.add(ActionRunner.text(reply)));
  private Runnable beforeLessonText = () -> {};

  /** The prompt shows all replies afterwards, also those outside a lesson. */
  private boolean keepsAll;

  /** The last command has only led to another card. */
  private boolean turning;

  private boolean inLesson;

  private String command = "";
  private String progress = "";
  private List<String> failure = List.of();

  CommandOutput(Consumer<String> scrollback) {
    this.scrollback = scrollback;
  }

  /** Prints a message that comes after the view. It uses no state, so any thread may call it. */
  static void printLate(ScreenMessage message, Consumer<String> scrollback) {
    if (message instanceof ScreenMessage.CommandReplied replied
        && !(ScreenResult.of(replied.reply()) instanceof ScreenResult.OpenView)) {
      ActionRunner.text(replied.reply()).forEach(scrollback);
    } else if (message instanceof ScreenMessage.CommandEnded ended) {
      ReplyPrinter.failure(ended.outcome()).forEach(scrollback);
    } else if (message instanceof ScreenMessage.ActionReplied replied) {
      replied.text().forEach(scrollback);
    }
  }

  void keepAll() {
    keepsAll = true;
  }

  ReplyArea replies() {
    return replies;
  }

  void beforeLessonText(Runnable action) {
    beforeLessonText = action;
  }

  void inLesson(boolean active) {
    inLesson = active;
  }

  /** Forgets the last reply. */
  void clear() {
    answer.clear();
  }

  /** A command begins. It is echoed unless it only {@code turns} to another card. */
  void begin(String line, boolean turns) {
    if (turns) {
      replies.turn();
    } else {
      echo(line, this::keep);
    }
    turning = turns;
    command = turns && line.matches("next|(answer )?.") ? "one moment" : line;
    jobReplies.hold();
    announcements.hold();
  }

  void accept(ScreenMessage.CommandReplied replied) {
    if (!(replied.reply() instanceof Reply.Progress)) {
      inLesson = replied.inLesson();
    }
    if (replied.ofJob()) {
      jobReplies.accept(replied.reply());
    } else {
      show(replied.reply());
    }
  }

  void end(CommandResult outcome) {
    jobReplies.release();
    announcements.release();
    failure = ReplyPrinter.failure(outcome).stream().map(Style::strip).toList();
    ReplyPrinter.failure(outcome).forEach(this::add);
    if (outcome.status() == 0 && answer.isEmpty() && !turning) {
      answer.add("done: " + command);
    }
    replies.end(outcome.status() != 0);
    command = "";
    progress = "";
  }

  /** All that was entered has run, and this card is shown. */
  void arrive(Card card) {
    if (turning) {
      replies.arrive(card);
    }
  }

  void announce(Reply reply) {
    if (!Card.isRepeatedBy(reply)) {
      announcements.accept(reply);
    }
  }

  /** Shows a line that the prompt prints by itself. */
  void note(String text) {
    answer.add(Style.strip(text));
    replies.add(List.of(text));
  }

  void beginAction(String line) {
    echo(line, scrollback);
  }

  void endAction() {
    if (command.isEmpty()) {
      replies.end(false);
    }
  }

  void addActionReply(List<String> lines) {
    lines.forEach(scrollback);
    replies.add(lines);
  }

  private void show(Reply reply) {
    if (reply instanceof Reply.Result result) {
      progress = ""; // its task has ended
      ScreenResult asked =
          result.as(CourseMap.class).map(ScreenResult.class::cast).orElse(ScreenResult.of(result));
      if (asked instanceof ScreenResult.OpenView
          || asked instanceof ScreenResult.ShowBeliefs
          || asked instanceof CourseMap) {
        requests.add(asked);
      } else if (asked instanceof ScreenResult.ClearScreen) {
        replies.dismiss();
      } else if (Card.isRepeatedBy(result)) {
        beforeLessonText.run();
        result.text().forEach(scrollback);
      } else {
        result.text().forEach(this::add);
      }
    } else if (reply instanceof Reply.Note note) {
      add(note.text());
    } else if (reply instanceof Reply.Progress p && !command.isEmpty()) {
      progress = p.task() + " " + p.amount() + " " + p.detail();
    }
  }

  /** Adds a line to the reply. */
  void add(String text) {
    note(text);
    keep(text);
  }

  private void echo(String line, Consumer<String> prompt) {
    prompt.accept(": " + Style.sanitize(line));
    replies.begin(line);
  }

  private void keep(String text) {
    if (keepsAll || inLesson) {
      scrollback.accept(text);
    }
  }

  /** Returns what the replies have asked of the view since the last call. */
  List<ScreenResult> takeRequests() {
    List<ScreenResult> all = List.copyOf(requests);
    requests.clear();
    return all;
  }

  /** The running command, or its progress. */
  String activity() {
    return progress.isEmpty() ? command : progress;
  }

  /** Draws the last reply and a line of status, which may be empty, above so many empty rows. */
  Canvas draw(String status, int width, int mostRows, int emptyRows) {
    int room = Math.max(8, width - 2);
    List<String> lines = new ArrayList<>(WrappedLines.lines(List.copyOf(answer), room));
    if (!status.isEmpty()) {
      lines.add(status);
    }
    String failed = WrappedLines.lines(failure, room).stream().findFirst().orElse("");
    return ReplyPane.draw(lines, failed, width, mostRows, emptyRows);
  }

  /** The view closes, so the held replies and all later ones go to the prompt. */
  void redirectToPrompt() {
    keepsAll = true;
    jobReplies.release();
  }
}
