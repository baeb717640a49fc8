package sandstore.lessons.command;

import static sandstore.lab.Allow.Caller.PAGE;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lessons.engine.driver.LessonSession;

@AutoService(LabCommand.class)
@Rights
@Allow(to = PAGE)
@Command(
    name = "show",
    headerHeading = "Lessons",
    description = "When you present a lesson: types the next line of the task's solution.",
    footer = {"Only in a lesson that was started with --present.", "", "  show"})
public final class Show implements ImmediateCommand {
  @Override
  public void run(CommandContext context) throws InterruptedException {
    LessonSession.in(context.lab()).show(context);
  }
}
