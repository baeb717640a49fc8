package sandstore.lessons.command;

import static sandstore.lab.Allow.Caller.PAGE;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lessons.engine.input.CardSequence;

@AutoService(LabCommand.class)
@Rights
@Allow(to = PAGE)
@Command(
    name = "task",
    headerHeading = "Lessons",
    description = "In a lesson: shows the question or task again, and which checks are met.",
    footer = {"  task"})
public final class Task implements ImmediateCommand {
  @Override
  public void run(CommandContext context) {
    CardSequence.inFront(context.lab()).task(context);
  }
}
