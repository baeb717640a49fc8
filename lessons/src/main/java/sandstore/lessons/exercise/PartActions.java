// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.part.PartExercise;
import sandstore.lab.part.PartScore;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.source.ProgramSources;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.ownraft.ExerciseFields;
import sandstore.lessons.ownraft.SaveWatcher;
import sandstore.lessons.work.PracticeProgress;
import sandstore.wire.part.PartKind;

/** The actions of {@code exercise} for a part. The command {@code part} does the work. */
record PartActions(CommandContext context, PartKind kind) {
  /** The main file of this part, in any language. */
  Optional<Path> file() {
    return ProgramSources.newest(context.local("."), PartItem.mainFiles(kind));
  }

  /** 0 if there is no file. */
  long savedAt() {
    return file().map(ProgramSources::savedAt).orElse(0L);
  }

  void run(String action, String language, boolean watch) throws IOException, InterruptedException {
    PartExercise exercise = PartExercise.of(kind);
    switch (action) {
      case "start" ->
          context.propagateFailure(
              context.run("part new " + kind.word() + " --language " + language));
      case "task" ->
          show(List.of(exercise.task(), "Goal: " + exercise.goal(), exercise.contract()));
      case "hint" ->
          show(
              Streams.mapWithIndex(
                      exercise.hints().stream(), (hint, index) -> (index + 1) + ". " + hint)
                  .toList());
      case "solution" ->
          show(
              Stream.concat(
                      exercise.solution().source().lines(),
                      Stream.of(
                          "part new " + exercise.solution().word() + " writes it as a program"))
                  .toList());
      case "run" -> score(watch);
      default ->
          throw new UsageException(
              "only the exercise raft has this action or option", "help exercise");
    }
  }

  private void show(List<String> lines) {
    context.result(new ExerciseFields.Hint(String.join("\n", lines)), lines);
  }

  private void score(boolean watch) throws IOException, InterruptedException {
    Path file =
        file()
            .orElseThrow(() ->
                new UsageException(
                    "this folder has no file of the part " + kind.word(),
                    "exercise start " + kind.word()));
    while (true) {
      SaveWatcher saves = new SaveWatcher(ProgramSources.pathsOf(file));
      AtomicBoolean reached = new AtomicBoolean();
      CommandResult end =
          context.run(
              "part score " + kind.word() + " " + file.getFileName(),
              reply -> {
                if (reply instanceof Reply.Result result) {
                  result
                      .as(PartScore.Judged.class)
                      .ifPresent(judged -> reached.set(judged.reached()));
                }
                context.reply(reply);
              });
      if (reached.get()) {
        new PracticeProgress(context.lab().home()).finish("part/" + kind.word());
        context.result(new ExerciseFields.Judged(kind.word(), true), Style.GOOD.of("passed"));
        return;
      }
      if (!watch || end.wasInterrupted()) {
        context.propagateFailure(end);
        throw new ExpectationFailedException(file.getFileName() + " does not reach the goal yet");
      }
      context.result(
          new ExerciseFields.Judged(kind.word(), false),
          Style.BAD.of("not yet") + (end.status() == 0 ? "" : ": " + end.message()),
          "waiting until you save " + file.getFileName() + "; Ctrl-C ends this");
      saves.await();
    }
  }
}
