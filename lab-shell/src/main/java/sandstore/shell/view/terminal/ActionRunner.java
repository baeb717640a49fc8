// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import sandstore.lab.LabSession;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.MarkedLine;
import sandstore.lab.syntax.ScriptLine;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.shell.view.action.ClaimedPaths;
import sandstore.wire.transport.DaemonThreads;

/**
 * Runs the commands of keys and clicks, in their order. Only the view's thread uses it.
 *
 * <ul>
 *   <li>No action waits for a typed command, which may itself wait for the action.
 *   <li>A control, which stops or releases the clock or the messages, overtakes the other actions,
 *       because they may wait for it. Later actions wait for the control.
 *   <li>A control of the clock drops the steps that still wait.
 * </ul>
 */
final class ActionRunner implements AutoCloseable {
  private static final int MAX_WAITING = 200;
  private static final Pattern CONTROL = Pattern.compile("clock (stop|run)\\b.*|heal holds");

  private final LabSession lab;
  private final ScreenInbox inbox;
  private final Consumer<String> echo;
  private final Lane controls = new Lane();
  private final Lane others = new Lane();
  private final ClaimedPaths paths = new ClaimedPaths();
  private String notice = "";

  /** A late reply of an earlier action must not replace the notice of this one. */
  private String latest = "";

  private String clockSentence = "";

  /** Commands that run one after the other. */
  private final class Lane {
    final ExecutorService thread =
        Executors.newSingleThreadExecutor(new DaemonThreads("view-action"));
    final Queue<String> waiting = new ArrayDeque<>();
    boolean running;

    void startNext() {
      String line = waiting.remove();
      running = true;
      latest = line;
      echo.accept(line);
      thread.execute(() -> execute(lab, line, inbox));
    }
  }

  /** The consumer gets each command when it starts. */
  ActionRunner(LabSession lab, ScreenInbox inbox, Consumer<String> echo) {
    this.lab = lab;
    this.inbox = inbox;
    this.echo = echo;
  }

  /** Shows a command that is about to run. */
  void announce(String line) {
    latest = line;
    notice = "› " + line + " …";
  }

  void run(String offered) {
    String line = paths.claim(offered);
    Lane lane = laneOf(line);
    if (lane.waiting.size() >= MAX_WAITING) {
      latest = "";
      notice = "› " + line + " did not run: too many actions are waiting";
      return;
    }
    if (lane.equals(controls) && new MarkedLine(line).runs("clock")) {
      others.waiting.removeIf("clock step"::equals);
    }
    announce(line);
    lane.waiting.add(line);
    dispatch();
  }

  private Lane laneOf(String line) {
    return CONTROL.matcher(line).matches() ? controls : others;
  }

  private void dispatch() {
    for (Lane lane : List.of(controls, others)) {
      if (!controls.running && !lane.running && !lane.waiting.isEmpty()) {
        lane.startNext();
      }
    }
  }

  private static void execute(LabSession lab, String line, ScreenInbox inbox) {
    Consumer<List<String>> send =
        text -> {
          if (!text.isEmpty()) {
            inbox.send(new ScreenMessage.ActionReplied(line, text));
          }
        };
    try {
      send.accept(ReplyPrinter.failure(lab.run(line, reply -> send.accept(text(reply)))));
    } finally {
      inbox.send(new ScreenMessage.ActionEnded(line));
    }
  }

  /** The lines of a result or a note. */
  static List<String> text(Reply reply) {
    return reply instanceof Reply.Result result
        ? result.text()
        : reply instanceof Reply.Note note ? List.of(Style.DIM.of(note.text())) : List.of();
  }

  void replied(String line, List<String> reply) {
    if (line.equals(latest)) {
      ScriptLine typed = new MarkedLine(line);
      // The notice has little room, and the decision on a delivered message names that message.
      boolean reasonFollows =
          typed.runs("step", "deliver") && reply.size() > 1 && reply.get(1).startsWith(" ");
      int lines = typed.runs("clock") ? 1 : 2; // the picture lists the next steps itself
      List<String> shown =
          reply.stream().skip(reasonFollows ? 1 : 0).limit(lines).map(String::strip).toList();
      notice = "› " + line + " → " + Style.strip(String.join("; ", shown));
    }
  }

  void ended(String line) {
    laneOf(line).running = false;
    dispatch();
  }

  boolean isBusy() {
    return controls.running || others.running;
  }

  /** Whether a control runs, so that the picture may not show its effect yet. */
  boolean isControlling() {
    return controls.running;
  }

  /** The last command with the beginning of its reply. */
  String notice() {
    return notice;
  }

  /**
   * The picture shows the sentence of a step or a breakpoint by itself, so a new one replaces the
   * notice.
   */
  void followClock(String sentence) {
    if (!sentence.isEmpty() && !sentence.equals(clockSentence)) {
      clearNotice();
    }
    clockSentence = sentence;
  }

  void clearNotice() {
    latest = "";
    notice = "";
  }

  /** Actions that have been accepted still run. */
  @Override
  public void close() {
    for (Lane lane : List.of(controls, others)) {
      while (!lane.waiting.isEmpty()) {
        lane.startNext();
      }
      lane.thread.shutdown();
    }
  }
}
