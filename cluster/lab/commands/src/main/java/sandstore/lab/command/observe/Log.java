package sandstore.lab.command.observe;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.OperationText;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.eventtext.LogPicture;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.LogItem;
import sandstore.proto.LogRequest;
import sandstore.proto.LogResponse;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ANY_KEY, effect = Rights.Effect.OBSERVES)
@Command(
    name = "log",
    headerHeading = "Looking",
    description = "Shows the Raft log of each node, or the entries of one node.",
    footer = {
      "  log",
      "  log node2",
      "  log leader --limit 50",
      "",
      "Related words: entries, commits, raftlog, journal, compare, diff, dump."
    })
public final class Log implements LabCommand {

  @Parameters(paramLabel = "NODE", arity = "0..1", description = "show this node's entries")
  private @Nullable String target;

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "how many of the latest entries to show (default: ${DEFAULT-VALUE})")
  private int limit = 20;

  @Option(
      names = "--all",
      description = "show each bookkeeping entry: sessions of clients, and starts of nodes")
  private boolean all;

  @Override
  public void run(CommandContext context) {
    ClusterView view = context.cluster().view();
    if (target != null) {
      showEntries(context, context.nodes(List.of(target)).get(0));
    } else {
      context.result(
          "log",
          Map.of("nodes", view.nodes().values().stream().map(Log::fields).toList()),
          LogPicture.draw(view, context.lab().columns()));
    }
  }

  private static Map<String, Object> fields(NodeView n) {
    return Map.of(
        "id", n.id().name(),
        "term", n.term(),
        "firstIndex", n.firstIndex(),
        "lastIndex", n.lastIndex(),
        "commitIndex", n.commitIndex(),
        "appliedIndex", n.appliedIndex(),
        "terms",
            n.terms().stream()
                .map(t -> Map.of("first", t.getFirst(), "term", t.getTerm()))
                .toList());
  }

  private void showEntries(CommandContext context, NodeId node) {
    LogRequest request = LogRequest.newBuilder().setLimit(limit).build();
    LogResponse log = context.cluster().calls().observe(node).log(request);
    var listing =
        new EntryListing(log, context.view().node(node).map(NodeView::terms).orElse(List.of()));
    List<String> text = new ArrayList<>(listing.lines(!all));
    List<Map<String, Object>> entries = new ArrayList<>();
    for (LogItem item : log.getItemsList()) {
      long index = item.getIndex();
      String subject = OperationText.subject(item.getOperation());
      String state = listing.state(item);
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("index", index);
      fields.put("term", item.getTerm());
      fields.put("kind", item.getKind());
      fields.put("state", state);
      fields.put("subject", subject);
      entries.add(fields);
    }
    if (entries.isEmpty()) {
      text.add("the log of " + node + " is empty");
    }
    context.result("log", Map.of("node", node.name(), "entries", entries), text);
  }
}
