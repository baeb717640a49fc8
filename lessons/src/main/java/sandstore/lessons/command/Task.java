package sandstore.lessons.command;

import com.google.auto.service.AutoService;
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
    name = "task",
    headerHeading = "Lessons",
    description = "In a lesson: shows the question or task again, and which checks are met.",
    footer = {"  task"})
public final class Task implements ImmediateCommand {
  @Override
  public void run(CommandContext context) {
    Optional<Quiz> quiz = Quiz.in(context.lab());
    if (quiz.isPresent()) {
      quiz.get().repeat(context);
      return;
    }
    Review.in(context.lab())
        .ifPresentOrElse(
            review -> review.showSituation(context),
            () -> LessonSession.in(context.lab()).task(context));
  }
}
