package sandstore.lab.command.repair;

import com.google.auto.service.AutoService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.command.shared.NodeText;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.command.shared.RepairText;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.RepairState;
import sandstore.proto.BeginRequest;
import sandstore.proto.BeginResponse;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Command(
    name = "scrub",
    headerHeading = "Copies",
    description = "Reads every copy on nodes, and compares its checksum with the metadata.",
    footer = {
      "Each node also does this every hour, at a low rate. A damaged copy is set aside, and",
      "replaced by a copy of an intact one.",
      "",
      "  scrub now",
      "  scrub now node2,node3"
    })
public final class Scrub implements LabCommand {
  @Parameters(
      paramLabel = "now [NODES]",
      arity = "1..*",
      description = "node2, leader, all (if not said: all that run)")
  private List<String> words = List.of();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    if (!words.get(0).equals("now")) {
      throw new UsageException("scrub needs the word now", "scrub now node2");
    }
    List<NodeId> nodes =
        words.size() > 1
            ? context.nodes(words.subList(1, words.size()))
            : context.view().running().stream().map(NodeView::id).toList();
    BeginRequest request =
        BeginRequest.newBuilder().setScrub(sandstore.proto.Scrub.getDefaultInstance()).build();
    Map<NodeId, Long> endedBefore = new HashMap<>();
    long chunks = 0;
    long bytes = 0;
    for (NodeId node : nodes) {
      endedBefore.put(node, context.view().repairState().ended(work(node)));
      BeginResponse begun = context.cluster().calls().startRepair(node, request);
      chunks += begun.getChunks();
      bytes += begun.getBytes();
    }
    RepairText.follow(context, "scrub", view -> left(view, endedBefore));
    Map<String, RepairState.Work> works = context.view().repairState().works();
    long damaged =
        nodes.stream()
            .map(node -> works.get(work(node)))
            .filter(Objects::nonNull)
            .mapToLong(RepairState.Work::problems)
            .sum();
    String copies = Quantities.count(chunks, "copy", "copies");
    String found = damaged == 0 ? "none is damaged" : damaged + " damaged or missing";
    context.result(
        "scrub",
        Map.of(
            "nodes", NodeText.names(nodes), "copies", chunks, "bytes", bytes, "damaged", damaged),
        copies + " (" + Quantities.bytes(bytes) + ") read: " + found);
  }

  private static String work(NodeId node) {
    return "scrub " + node;
  }

  /** How many of the running nodes have not finished their scrub. */
  private static long left(ClusterView view, Map<NodeId, Long> endedBefore) {
    return view.running().stream()
        .map(NodeView::id)
        .filter(id -> endedBefore.containsKey(id))
        .filter(id -> view.repairState().ended(work(id)) <= endedBefore.getOrDefault(id, 0L))
        .count();
  }
}
