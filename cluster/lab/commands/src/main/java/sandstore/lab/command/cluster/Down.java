package sandstore.lab.command.cluster;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.List;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.JoinedText;
import sandstore.lab.reply.ResultKind;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "down",
    headerHeading = "Cluster",
    description = "Shuts the cluster down. Its data stays on disk, and up starts it again.",
    footer = {
      "On a joined cluster, down only disconnects the lab and removes the faults that this lab",
      "has injected. The nodes continue to run.",
      "",
      "  down",
      "  up",
      "",
      "Related words: shutdown, teardown, halt, close, end, cluster."
    })
public final class Down implements ImmediateCommand {

  @ResultKind("down")
  record Stopped(List<String> nodes) {}

  @Override
  public void run(CommandContext context) throws InterruptedException {
    List<String> nodes = NodeId.names(context.cluster().nodes());
    String text =
        context
            .cluster()
            .joined()
            .map(JoinedText::leaving)
            .orElse("down; the data stays (up uses it again, reset deletes it)");
    context.lab().lifecycle().down();
    context.result(new Stopped(nodes), text);
  }
}
