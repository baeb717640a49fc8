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
    name = "next",
    headerHeading = "Lessons",
    description =
        "In a lesson: goes on to the next card, or at the prompt to the next question or task.",
    footer = {"  next"})
public final class Next implements ImmediateCommand {
  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    CardSequence.inFront(context.lab()).next(context);
  }
}
