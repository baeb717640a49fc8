// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.cluster;

import com.google.auto.service.AutoService;
import picocli.CommandLine.Command;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.syntax.UsageException;

@AutoService(LabCommand.class)
@Rights
@Command(
    name = "init",
    headerHeading = "Cluster",
    description = "Bootstraps a joined cluster whose nodes are all empty. It is needed only once.",
    footer = {
      "An empty node cannot know whether it is new, or has lost its disk and its record of votes.",
      "So it waits. The command needs an answer from every node, and refuses if any node has seen",
      "an election. After the bootstrap, the leader admits an empty node as a new member. A",
      "cluster is never bootstrapped twice, even if all its nodes have lost their data.",
      "",
      "  init"
    })
public final class Init implements ImmediateCommand {
  @Override
  public void run(CommandContext context) throws InterruptedException {
    found(context);
    Join.report(context, "init", "founded");
  }

  static void found(CommandContext context) throws InterruptedException {
    context
        .lab()
        .lifecycle()
        .joined()
        .orElseThrow(() ->
            new UsageException(
                "init is for a joined cluster", "up raft starts a cluster on this machine"))
        .init((done, total, what) -> context.progress("init", done, total, "nodes", what));
  }
}
