// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.engine.output.LessonText;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;
import sandstore.wire.NodeId;
import sandstore.wire.settings.TopologyFeature;

/** The plain prompt, whose text is kept. Each run has another leader and other answers. */
final class Transcript implements LearnerScreen {
  private final Lab lab;
  private final Lesson lesson;
  private final int run;
  private final List<String> lines = new CopyOnWriteArrayList<>();

  /**
   * @param run its number, from 1
   */
  Transcript(Lab lab, Lesson lesson, int run) {
    this.lab = lab;
    this.lesson = lesson;
    this.run = run;
    lines.add(lesson.id() + ", run " + run + ": " + describeStart());
    var unused = lab.addReplyListener(this::show); // until the lab closes
  }

  List<String> lines() {
    return lines;
  }

  @Override
  public Optional<NodeId> firstLeader() {
    int nodes = SimulatedLearner.possibleLeaders(lesson);
    return nodes == 0 ? Optional.empty() : Optional.of(NodeId.of(run % nodes + 1));
  }

  private String describeStart() {
    if (lesson.setup().has(TopologyFeature.QUORUMS)) {
      return "any node coordinates";
    }
    var blocks = lesson.screens().get(0).parts(ScreenPart.Typing.class);
    var typed = blocks.flatMap(typing -> typing.lines().stream());
    return typed.anyMatch(line -> line.runs("transfer", "elect"))
        ? "the lesson itself chooses the first leader"
        : firstLeader()
            .map(node -> node + " leads first")
            .orElse("another leader could not be chosen on " + lesson.setup().topology());
  }

  @Override
  public String choose(List<Card.Option> choices) {
    return choices.get((run - 1) % choices.size()).letter();
  }

  @Override
  public CommandResult type(String line) {
    prompt(line.replaceFirst("^answer (?=\\S+$)", ""));
    return ended(lab.run(line, this::show));
  }

  @Override
  public CommandResult typeForLesson(LessonSession session, TypedLine line)
      throws InterruptedException {
    prompt(line.text());
    return ended(session.player(this::show).play(line));
  }

  private void prompt(String line) {
    lines.addAll(List.of("", (lab.position().isEmpty() ? "lab" : lab.position()) + "> " + line));
  }

  private CommandResult ended(CommandResult result) {
    if (result.status() != 0) {
      lines.add(Style.strip(result.outcome() + ": " + result.message()));
      if (!result.hint().isEmpty()) {
        lines.add(Style.strip("  " + result.hint()));
      }
    }
    return result;
  }

  private void show(Reply reply) {
    if (reply instanceof Reply.Result result) {
      lines.addAll(LessonText.plain(result.text()));
    } else if (reply instanceof Reply.Note note) {
      lines.add(Style.strip(note.text()));
    }
  }
}
