package sandstore.lab.command.process;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.Comparator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sandstore.lab.Allow;
import sandstore.lab.ClockUse;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.PROCESSES)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "restart",
    headerHeading = "Processes",
    description = "Kills nodes and starts them again with their data.",
    footer = {"  restart node2", "", "Related words: reboot, bounce, cycle, reload."})
public final class Restart implements LabCommand {
  @Mixin private NodeTargets targets = new NodeTargets();

  @Override
  public ClockUse clockUse(CommandContext context) {
    return targets.clockUseOfStart(context);
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    NodeTargets.revive(
        context,
        "restart",
        targets.nodes(context).stream()
            .sorted(Comparator.comparing(context.cluster()::isWiped))
            .toList(),
        id -> restart(context, id),
        "running again");
  }

  private static void restart(CommandContext context, NodeId id) throws InterruptedException {
    Cluster cluster = context.cluster();
    if (cluster.view().hasNode(id, n -> n.process() != NodeView.Process.EXITED)) {
      cluster.processes().kill(id);
      context.changed("kill", id);
    }
    NodeTargets.start(context, id);
  }
}
