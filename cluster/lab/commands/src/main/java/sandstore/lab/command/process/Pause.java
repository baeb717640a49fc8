package sandstore.lab.command.process;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.hosts.ProcessControl;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.PROCESSES)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "pause",
    headerHeading = "Processes",
    description = "Suspends node processes (SIGSTOP): they are alive, but do not answer.",
    footer = {
      "A paused node neither sends nor processes heartbeats, and does not know that it is paused.",
      "Use the command resume to let it continue.",
      "",
      "  pause leader",
      "",
      "Related words: freeze, suspend, hang, stall, sleep."
    })
public final class Pause implements LabCommand {
  @Mixin private NodeTargets targets = new NodeTargets();

  @Override
  public void requireApplicable(CommandContext context) {
    targets.nodes(context).forEach(context.processes()::requirePausable);
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    ProcessControl processes = context.processes();
    List<NodeId> running = targets.passing(context, processes::requirePausable);
    NodeTargets.each(context, "pause", running, processes::pause, "paused");
  }
}
