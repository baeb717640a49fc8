// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.part.PartScore;
import sandstore.lab.part.PartStarter;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lessons.grade.GradingFolder;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ProgramFiles;
import sandstore.lessons.grade.ProgramItem;
import sandstore.wire.part.Interpreter;
import sandstore.wire.part.PartKind;

/** A part that must reach the goal of its exercise, as {@code part score} measures it. */
public final class PartItem extends ProgramItem {
  private final PartKind kind;

  public PartItem(PartKind kind) {
    super(kind.word(), mainFiles(kind), true);
    this.kind = kind;
  }

  static List<String> mainFiles(PartKind kind) {
    return Stream.concat(
            Stream.of(Interpreter.values()).map(Interpreter::extension), Stream.of(".sh"))
        .map(kind.word()::concat)
        .toList();
  }

  @Override
  protected boolean isCommon(ProgramFiles program) {
    return program.isOneOf(PartStarter.all(kind));
  }

  @Override
  public String title() {
    return "part " + name();
  }

  @Override
  protected String testLine(String main) {
    return "part score " + name() + " " + main;
  }

  @Override
  protected ItemResult judge(
      CommandContext context, GradingFolder folder, ProgramFiles program, String main)
      throws IOException, InterruptedException {
    List<Reply> replies = new CopyOnWriteArrayList<>();
    CommandResult end;
    try (Lab lab = folder.startLab()) {
      end = lab.run(testLine(main) + " --alone", replies::add);
    }
    if (end.wasInterrupted()) {
      throw new InterruptedException();
    }
    Optional<PartScore.Judged> verdict = find(replies, PartScore.Judged.class);
    if (verdict.filter(PartScore.Judged::reached).isPresent()) {
      return ItemResult.of(Outcome.EARNED, "");
    }
    if (verdict.isPresent() && kind != PartKind.PLACEMENT) { // the other goals depend on time
      folder.launcher().reportSlowness();
    }
    String reason =
        verdict
            .map(judged -> String.join("; ", judged.missed()))
            .orElse(Style.strip(end.message()));
    return end.status() > 2 || find(replies, PartScore.Disturbed.class).isPresent()
        ? ItemResult.of(Outcome.UNKNOWN, "the cluster has failed, not the part: " + reason)
        : ItemResult.of(Outcome.OWED, reason);
  }

  private static <T extends Record> Optional<T> find(List<Reply> replies, Class<T> type) {
    return Streams.stream(Iterables.filter(replies, Reply.Result.class))
        .flatMap(result -> result.as(type).stream())
        .findFirst();
  }
}
