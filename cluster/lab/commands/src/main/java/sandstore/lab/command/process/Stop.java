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
    name = "stop",
    headerHeading = "Processes",
    description = "Shuts nodes down gracefully (SIGTERM), and waits until they have exited.",
    footer = {"  stop node3", "", "Related words: halt, shutdown, offline, graceful."})
public final class Stop implements LabCommand {
  @Mixin private NodeTargets targets = new NodeTargets();

  @Override
  public void requireApplicable(CommandContext context) {
    targets.nodes(context).forEach(context.processes()::requireStoppable);
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    ProcessControl processes = context.processes();
    List<NodeId> running = targets.passing(context, processes::requireRunning);
    running.forEach(processes::requireStoppable);
    NodeTargets.each(context, "stop", running, processes::stop, "stopped");
  }
}
