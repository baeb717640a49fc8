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
    name = "back",
    headerHeading = "Lessons",
    description =
        "In a lesson: shows the previous card or screen again, without running its commands.",
    footer = {"  back", "  next"})
public final class Back implements ImmediateCommand {
  @Override
  public void run(CommandContext context) {
    CardSequence.inFront(context.lab()).back(context);
  }
}
