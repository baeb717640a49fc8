package sandstore.lab.command.process;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.view.NodeView;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.PROCESSES)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "resume",
    headerHeading = "Processes",
    description = "Resumes paused nodes (SIGCONT).",
    footer = {"  resume all", "", "Related words: unfreeze, unpause, continue, thaw, wake."})
public final class Resume implements LabCommand {
  @Mixin private NodeTargets targets = new NodeTargets();

  @Override
  public void requireApplicable(CommandContext context) {
    targets.requireAny(context, NodeView.Process.PAUSED);
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    targets.run(context, "resume", NodeView.Process.PAUSED, context.processes()::resume);
  }
}
