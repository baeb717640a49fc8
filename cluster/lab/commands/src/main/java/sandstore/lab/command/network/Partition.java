package sandstore.lab.command.network;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.control.FutureMembers;
import sandstore.lab.cluster.state.SiteLayout;
import sandstore.lab.command.shared.NodeText;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TypographicCharacters;
import sandstore.lab.view.ClusterView;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.RULES)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "partition",
    headerHeading = "Network",
    description = "Splits the network into groups that cannot reach each other.",
    footer = {
      "The nodes that you do not name form one more group. The client reaches all groups, unless",
      "you put it into one. A site includes the clients in it. A partition replaces earlier cuts;",
      "heal removes all faults. A member that is added later joins the largest group, or the group",
      "with most nodes of its site.",
      "As with cut, the fault is injected: the sending processes discard the messages.",
      "",
      "  partition node1,node2 | node3,node4,node5",
      "  partition leader,client | followers",
      "",
      "Related words: split, netsplit, divide, separate, brain, network."
    })
public final class Partition implements LabCommand {
  private static final String USAGE = "like this: partition node1,node2 | node3,node4,node5";

  @Parameters(paramLabel = "GROUP", arity = "1..*", description = "A,B | C,D,E")
  private List<String> words = List.of();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    List<List<NodeId>> groups = groups(context);
    String names = groups.stream().map(NodeText::joined).collect(Collectors.joining("  |  "));
    new FaultReply(context, "partition")
        .changeLinks(
            rules -> FaultRules.partition(rules, withFutureMembers(groups, context.view().sites())),
            "partitioned: " + names);
    ClusterView view = context.view();
    if (!view.voters().isEmpty() && view.voters().size() < view.nodes().size()) {
      String counts =
          groups.stream()
              .map(group -> String.valueOf(group.stream().filter(view.voters()::contains).count()))
              .collect(Collectors.joining(" | "));
      context.note(
          "only voters count for a majority: the sides have "
              + counts
              + ", and "
              + view.majority()
              + " are needed");
    }
  }

  private static List<List<NodeId>> withFutureMembers(List<List<NodeId>> groups, SiteMap sites) {
    List<List<NodeId>> extended = new ArrayList<>();
    groups.forEach(group -> extended.add(new ArrayList<>(group)));
    for (NodeId future : FutureMembers.all(sites)) {
      String site = FutureMembers.siteOf(future, sites);
      Comparator<List<NodeId>> byNodesInSite =
          Comparator.comparingLong(group ->
              group.stream().filter(end -> end.isNode() && sites.siteOf(end).equals(site)).count());
      Collections.max(extended, byNodesInSite).add(future);
    }
    return extended;
  }

  private List<List<NodeId>> groups(CommandContext context) {
    List<List<NodeId>> groups = new ArrayList<>();
    Set<NodeId> named = new HashSet<>();
    for (String group : String.join(" ", TypographicCharacters.bars(words)).split("\\|", -1)) {
      if (group.isBlank()) {
        throw new UsageException("a side of the partition is empty", USAGE);
      }
      List<NodeId> nodes = context.ends(List.of(group));
      for (NodeId node : nodes) {
        if (!named.add(node)) {
          throw new UsageException(node + " cannot be on two sides", USAGE);
        }
      }
      groups.add(nodes);
    }
    List<NodeId> others =
        context.view().nodes().keySet().stream().filter(n -> !named.contains(n)).toList();
    if (!others.isEmpty()) {
      boolean bySites = !context.cluster().selector().sites(words).isEmpty();
      groups.add(
          Stream.concat(
                  others.stream(),
                  SiteLayout.CLIENTS.stream()
                      .filter(client ->
                          bySites
                              && !named.contains(client)
                              && others.containsAll(
                                  context
                                      .view()
                                      .sites()
                                      .nodesIn(context.view().sites().siteOf(client)))))
              .toList());
    }
    if (groups.size() < 2) {
      throw new UsageException("a partition needs at least two sides", USAGE);
    }
    return groups;
  }
}
