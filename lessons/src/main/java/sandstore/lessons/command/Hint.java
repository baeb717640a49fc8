package sandstore.lessons.command;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lessons.engine.LessonSession;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.REFUSED)
@Command(
    name = "hint",
    headerHeading = "Lessons",
    description = "In a lesson: shows the next hint for the task.",
    footer = {"  hint"})
public final class Hint implements LabCommand {
  @Override
  public void run(CommandContext context) {
    LessonSession.in(context.lab()).hint(context);
  }
}
