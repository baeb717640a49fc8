package sandstore.lab.command.disk;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.process.NodeTargets;
import sandstore.lab.command.shared.SiteReport;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;
import sandstore.wire.unsynced.PowerFailure;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.PROCESSES, destructive = true)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "powerloss",
    headerHeading = "Disks",
    description =
        "Simulates a power loss: kills nodes, and undoes what they had not forced to disk.",
    footer = {
      "The kill is real (SIGKILL), but the loss of data is injected. Each node records which of",
      "its changes it has not yet forced to disk with fsync. After the kill, the lab undoes these",
      "writes, renames, new files and deletions in the node's folder. Part of an unforced write",
      "may remain. The machine and its page cache are not affected.",
      "A plain kill loses no writes, because the operating system still has them.",
      "All named nodes lose power at the same moment. Use the command start to run them again.",
      "",
      "  powerloss node2",
      "  powerloss all; start all",
      "",
      "Related words: outage, blackout, power, plug."
    })
public final class PowerLoss implements LabCommand {
  @Mixin private NodeTargets targets = new NodeTargets();

  @ResultKind("powerloss")
  record Losses(List<Loss> nodes) {}

  /**
   * @param bytes lost by truncation
   * @param files files that lost writes
   * @param names creations, renames and deletions that were undone
   */
  record Loss(long bytes, int files, int names, NodeId node) {}

  @Override
  public void run(CommandContext context) throws InterruptedException {
    Map<NodeId, PowerFailure> losses =
        context.cluster().disks().losePower(targets.nodes(context), context::changed);
    List<String> text = new ArrayList<>();
    List<Loss> fields = new ArrayList<>();
    losses.forEach((node, loss) -> {
      text.add(Style.NODE.of(node) + " lost power: " + describe(loss));
      fields.add(new Loss(loss.bytes(), loss.files(), loss.names(), node));
    });
    context.result(new Losses(fields), text);
    SiteReport.afterLoss(context, losses.keySet());
  }

  private static String describe(PowerFailure loss) {
    List<String> lost = new ArrayList<>();
    if (loss.files() > 0) {
      lost.add(
          "writes to "
              + English.count(loss.files(), "file")
              + (loss.bytes() == 0 ? "" : " (" + ByteSizes.of(loss.bytes()) + ")"));
    }
    if (loss.names() > 0) {
      lost.add(English.count(loss.names(), "directory change"));
    }
    return lost.isEmpty()
        ? "nothing was lost" + (loss.allSynced() ? ", because all its writes were fsynced" : "")
        : "it lost " + String.join(" and ", lost) + " that it had not fsynced";
  }
}
