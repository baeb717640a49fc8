package sandstore.lessons.command;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lessons.drill.Quiz;
import sandstore.lessons.engine.LessonSession;
import sandstore.lessons.review.Review;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_PAGE)
@Command(
    name = "next",
    headerHeading = "Lessons",
    description =
        "In a lesson: goes on to the next card, or at the prompt to the next question or task.",
    footer = {"  next"})
public final class Next implements ImmediateCommand {
  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    Optional<Review> review = Review.in(context.lab());
    if (review.isPresent()) {
      review.get().next(context);
    } else if (!Quiz.in(context.lab()).map(quiz -> quiz.next(context)).orElse(false)) {
      LessonSession.in(context.lab()).next(context);
    }
  }
}
