package sandstore.lab.command.process;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_KEY, effect = Rights.Effect.FAULT)
@Command(
    name = "stop",
    headerHeading = "Processes",
    description = "Shuts nodes down in order (SIGTERM), and waits until they have ended.",
    footer = {"  stop node3"})
public final class Stop implements LabCommand {
  @Mixin private NodeTargets targets = new NodeTargets();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    targets.each(context, "stop", context.cluster().processes()::stop, "stopped");
  }
}
