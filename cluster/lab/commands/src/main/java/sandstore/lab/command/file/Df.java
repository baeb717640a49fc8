// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.NodeRule;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ANY_KEY, effect = Rights.Effect.OBSERVES)
@Command(
    name = "df",
    headerHeading = "Files",
    description = "Shows the space that chunks use on each node, and the free space.",
    footer = {"  df", "", "Related words: space, usage, capacity, storage, free."})
public final class Df implements LabCommand {
  @Option(
      names = {"-h", "--human-readable"},
      description = "no effect: sizes always have a unit")
  boolean humanReadable;

  @Override
  public void run(CommandContext context) throws IOException {
    ClusterView view = context.cluster().view();
    List<String> text = new ArrayList<>(List.of(Style.DIM.of("node      chunks        used")));
    List<Map<String, Object>> nodes = new ArrayList<>();
    for (NodeView node : view.nodes().values()) {
      boolean full = view.nodeFault(node.id()).filter(NodeRule::getDiskFull).isPresent();
      text.add(
          "%-7s %8s %11s".formatted(node.id(), node.chunks(), ByteSizes.of(node.chunkBytes()))
              + (node.alive() ? "" : Style.DIM.of("  when it last ran"))
              + (full ? Style.WARN.of("  a fault limits its disk") : ""));
      nodes.add(
          Map.of(
              "id",
              node.id().name(),
              "chunks",
              node.chunks(),
              "bytes",
              node.chunkBytes(),
              "limited",
              full));
    }
    long used = view.nodes().values().stream().mapToLong(NodeView::chunkBytes).sum();
    long free = Files.getFileStore(context.lab().home()).getUsableSpace();
    text.add(
        "%s in all; the nodes share one real disk, with %s free"
            .formatted(ByteSizes.of(used), ByteSizes.of(free)));
    context.result("df", Map.of("nodes", nodes, "usedBytes", used, "freeBytes", free), text);
  }
}
