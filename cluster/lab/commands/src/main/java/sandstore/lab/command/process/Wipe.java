package sandstore.lab.command.process;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sandstore.lab.Allow;
import sandstore.lab.ClusterNeed;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.faults.DiskCommands;
import sandstore.lab.command.shared.NodeText;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, destructive = true, needs = ClusterNeed.SOFAJRAFT)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "wipe",
    headerHeading = "Processes",
    description = "Deletes the data of stopped or killed nodes.",
    footer = {
      "In raft, a wiped node has lost its log and its record of votes. Under its old identity, it",
      "could help to elect a leader that lacks committed entries. So the command start gives it a",
      "new generation: the node joins as a learner, and becomes a voter when it has caught up.",
      "If the node was quarantined, its chunks are kept, because it may have the only copy of some.",
      "When the node starts, repair verifies them. On basic, wipe always deletes all files.",
      "",
      "  kill node2; wipe node2; start node2",
      "",
      "Related words: erase, format."
    })
public final class Wipe implements LabCommand {
  @Mixin private NodeTargets targets = new NodeTargets();

  @Override
  public void requireApplicable(CommandContext context) {
    targets.nodes(context).forEach(context.cluster().disks()::requireWipeable);
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    DiskCommands disks = context.cluster().disks();
    List<NodeId> nodes = targets.nodes(context);
    nodes.forEach(disks::requireWipeable);
    List<NodeId> kept = new ArrayList<>();
    for (NodeId node : nodes) {
      if (disks.wipe(node)) {
        kept.add(node);
      }
      context.changed("wipe", node);
    }
    NodeTargets.reply(
        context,
        "wipe",
        nodes,
        kept.isEmpty()
            ? "wiped"
            : "wiped; the chunks of the quarantined "
                + NodeText.joined(kept)
                + " are kept for the next start");
  }
}
