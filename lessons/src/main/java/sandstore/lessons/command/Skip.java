package sandstore.lessons.command;

import static sandstore.lab.Allow.Caller.PAGE;

import com.google.auto.service.AutoService;
import java.io.IOException;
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
    name = "skip",
    headerHeading = "Lessons",
    description = "In a lesson: skips the question, or lets the lab do the task.",
    footer = {"  skip"})
public final class Skip implements ImmediateCommand {
  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    CardSequence.inFront(context.lab()).skip(context);
  }
}
