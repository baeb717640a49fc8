// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.observe;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.READ_ONLY;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.joined.JoinedCluster;
import sandstore.lab.command.shared.LocalFiles;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.OBSERVES)
@Allow(
    to = {LESSON, REMOTE, READ_ONLY},
    options = "--limit")
@Command(
    name = "logs",
    headerHeading = "Looking",
    description = "Shows the end of a node's text log, even if the node is dead.",
    footer = {
      "This is not the Raft log, which the command log shows. The command loglevel sets how much",
      "a node writes.",
      "",
      "  logs node2",
      "  logs leader --limit 100"
    })
public final class Logs implements LabCommand {

  @Parameters(paramLabel = "NODES", arity = "1..*", description = "the node whose log to show")
  private List<String> targets = List.of();

  @Option(
      names = {"-n", "--tail", "--limit"},
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "how many of the latest lines to show (default: ${DEFAULT-VALUE})")
  private int limit = 20;

  @ResultKind("logs")
  record Lines(List<String> lines, NodeId node) {}

  @Override
  public void run(CommandContext context) throws IOException, InterruptedException {
    for (NodeId node : context.nodes(targets)) {
      Path file = context.lab().lifecycle().home().errorFile(node).resolveSibling(node + ".log");
      Optional<JoinedCluster> joined = context.cluster().joined();
      List<String> lines =
          joined.isPresent() ? joined.get().log(node, limit) : LocalFiles.lastLines(file, limit);
      List<String> text = new ArrayList<>(lines.stream().map(Style::sanitize).toList());
      text.add(
          Style.DIM.of(
              lines.isEmpty()
                  ? node + " has logged nothing"
                  : joined.isPresent()
                      ? "from the host of " + node
                      : "from " + context.lab().home().relativize(file) + " in the lab's home"));
      context.result(new Lines(lines, node), text);
    }
  }
}
