// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.review;

import static sandstore.lab.Allow.Caller.PAGE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.CommandSearch;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.work.PracticeProgress;

/** Starts and ends the review of missed predictions. */
@AutoService(LabCommand.class)
@Rights
@Allow(to = PAGE)
@Command(
    name = "review",
    headerHeading = "Lessons",
    description = "Asks again the questions of the lessons that you got wrong.",
    footer = {
      "A right answer removes the question from the review. Your first answer stays the graded one.",
      "",
      "  review",
      "  review quit",
      "",
      "Related words: retake, missed, revise."
    })
public final class ReviewCommand implements ImmediateCommand {
  /** For completion. */
  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("start", "quit").iterator();
    }
  }

  @Parameters(
      arity = "0..1",
      paramLabel = "ACTION",
      completionCandidates = Actions.class,
      description = "start (the default) or quit")
  private String action = "start";

  @Override
  public void run(CommandContext context) throws IOException {
    switch (action) {
      case "start" -> start(context);
      case "quit" -> {
        running(context).close();
        print(context, "the review has ended");
      }
      default ->
          throw new UsageException(
              "review has no action " + CommandSearch.shortened(action),
              "the actions are " + String.join(", ", new Actions()));
    }
  }

  private static void start(CommandContext context) throws IOException {
    Path home = context.lab().home();
    List<MissedPrediction> missed =
        MissedPrediction.open(LearnerProgress.in(home), new PracticeProgress(home).finished());
    if (missed.isEmpty()) {
      print(context, "there is no missed prediction to review");
    } else {
      new Review(context.lab(), missed).showSituation(context);
    }
  }

  private static Review running(CommandContext context) {
    return Review.in(context.lab())
        .orElseThrow(() -> new UsageException("no review is running", "review starts one"));
  }

  private static void print(CommandContext context, String line) {
    context.result(new Review.Shown(null, List.of(line)), line);
  }
}
