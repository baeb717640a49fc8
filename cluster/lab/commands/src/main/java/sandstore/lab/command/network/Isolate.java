package sandstore.lab.command.network;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.control.FutureMembers;
import sandstore.lab.cluster.state.SiteLayout;
import sandstore.lab.command.shared.NodeText;
import sandstore.wire.Link;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.RULES)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "isolate",
    headerHeading = "Network",
    description =
        "Cuts all links between these nodes and the others. The client still reaches them.",
    footer = {
      "An isolated site is not split internally, and only the clients in that site can reach it.",
      "The nodes are also cut off from members that are added later.",
      "As with cut, the fault is injected: the sending processes discard the messages.",
      "",
      "  isolate leader",
      "  isolate node2",
      "",
      "Related words: disconnect, unplug, blackhole."
    })
public final class Isolate implements LabCommand {
  @Parameters(paramLabel = "TARGET", arity = "1..*", description = "node2, leader, client ..")
  private List<String> targets = List.of();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    List<NodeId> isolated = context.ends(targets);
    List<NodeId> nodes = new ArrayList<>(context.view().nodes().keySet());
    if (!context.cluster().selector().sites(targets).isEmpty()) {
      nodes.addAll(SiteLayout.CLIENTS);
    }
    nodes.addAll(FutureMembers.all(context.view().sites()));
    List<Link> links =
        Links.bothWays(
            Links.outsideSites(
                context, targets, Links.between(Links.ends(context, targets), nodes)));
    new FaultReply(context, "isolate")
        .changeLinks(
            rules -> FaultRules.change(rules, links, rule -> rule.setCut(true)),
            "isolated: " + NodeText.joined(isolated));
  }
}
