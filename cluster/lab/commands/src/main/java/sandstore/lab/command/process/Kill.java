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
    name = "kill",
    headerHeading = "Processes",
    description = "Kills node processes immediately (SIGKILL), as a crash would.",
    footer = {
      "A killed node keeps its data. Use the command start to run it again.",
      "",
      "  kill node2",
      "  kill leader",
      "  kill node1,node2",
      "",
      "Related words: crash, terminate, murder, fail, die, shoot."
    })
public final class Kill implements LabCommand {
  @Mixin private NodeTargets targets = new NodeTargets();

  @Override
  public void requireApplicable(CommandContext context) {
    targets.nodes(context).forEach(context.processes()::requireRunning);
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    ProcessControl processes = context.processes();
    List<NodeId> running = targets.passing(context, processes::requireRunning);
    processes.kill(running, node -> context.changed("kill", node));
    NodeTargets.reply(context, "kill", running, "killed");
  }
}
