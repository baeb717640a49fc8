package sandstore.lab.command.process;

import com.google.auto.service.AutoService;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.faults.DiskCommands;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_KEY, effect = Rights.Effect.FAULT)
@Command(
    name = "wipe",
    headerHeading = "Processes",
    description = "Deletes the data of nodes that have ended.",
    footer = {
      "In raft such a node has lost its vote and its log, so it could help to elect a leader",
      "without committed entries. So start gives it a new generation: it joins as a learner, and",
      "votes later.",
      "",
      "  kill node2; wipe node2; start node2"
    })
public final class Wipe implements LabCommand {
  @Mixin private NodeTargets targets = new NodeTargets();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    DiskCommands disks = context.cluster().disks();
    List<NodeId> nodes = targets.nodes(context);
    nodes.forEach(disks::requireWipeable);
    NodeTargets.each(context, "wipe", nodes, disks::wipe, "wiped");
  }
}
