package sandstore.lab.command.repair;

import com.google.auto.service.AutoService;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.NodeText;
import sandstore.lab.command.shared.RepairText;
import sandstore.proto.BeginRequest;
import sandstore.proto.SetDraining;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_KEY)
@Command(
    name = "drain",
    headerHeading = "Copies",
    description = "Copies a node's chunks to other nodes, and places no new chunks on it.",
    footer = {
      "The command status shows the progress, and when it is safe to remove the node. The node",
      "keeps its own copies until it is removed.",
      "",
      "  drain node2",
      "  drain node2 --off",
      "  drain node2; wait 'node2' in drained within 60s",
      "",
      "Related words: decommission, evacuate, empty."
    })
public final class Drain implements LabCommand {
  private static final Duration VIEW_TIMEOUT = Duration.ofSeconds(5);

  @Parameters(paramLabel = "NODE", arity = "1", description = "node2")
  private String target = "";

  @Option(
      names = "--off",
      description = "end the drain, so that the node receives new chunks again")
  private boolean off;

  @Override
  public void run(CommandContext context) throws InterruptedException {
    NodeId node = NodeText.one(context, target);
    SetDraining draining = SetDraining.newBuilder().setNode(node.name()).setOn(!off).build();
    var unused = RepairText.begin(context, BeginRequest.newBuilder().setDraining(draining));
    var seen = context.await(v -> v.repairState().draining().contains(node) != off, VIEW_TIMEOUT);
    context.result(
        "drain",
        Map.of("node", node.name(), "on", !off),
        off ? node + " may have chunks again" : node + " is being drained; status shows progress");
  }
}
