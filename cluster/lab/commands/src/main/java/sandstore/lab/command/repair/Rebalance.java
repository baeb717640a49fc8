package sandstore.lab.command.repair;

import com.google.auto.service.AutoService;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.command.shared.RepairText;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.RepairState;
import sandstore.proto.BeginRequest;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_KEY)
@Command(
    name = "rebalance",
    headerHeading = "Copies",
    description = "Moves copies until all nodes have about the same number of bytes.",
    footer = {
      "The command waits until the rebalancing has finished. Ctrl-C stops only the waiting; the",
      "nodes continue to move copies.",
      "",
      "  rebalance now",
      "",
      "Related words: balance, redistribute, spread."
    })
public final class Rebalance implements LabCommand {
  private static final String WORK = "rebalance";

  @Parameters(paramLabel = "now", arity = "0..1", description = "now")
  private String when = "now";

  @Override
  public void run(CommandContext context) throws InterruptedException {
    if (!when.equals("now")) {
      throw new UsageException("rebalance knows only the word now", "rebalance now");
    }
    long endedBefore = context.view().repairState().ended(WORK);
    var rebalance = sandstore.proto.Rebalance.getDefaultInstance();
    var moves = RepairText.begin(context, BeginRequest.newBuilder().setRebalance(rebalance));
    long failed = 0;
    if (moves.getChunks() > 0) {
      RepairText.follow(
          context,
          RepairState.WorkKind.REBALANCE,
          v -> v.repairState().ended(WORK) > endedBefore ? 0 : 1);
      RepairState.Work work = context.view().repairState().works().get(WORK);
      failed = work == null ? 0 : work.problems();
    }
    long moved = moves.getChunks() - failed;
    String copies = Quantities.count(moved, "copy", "copies");
    String text = copies + " (" + ByteSizes.of(moves.getBytes()) + ") moved";
    context.result(
        "rebalance",
        Map.of("moved", moved, "bytes", moves.getBytes(), "failed", failed),
        moves.getChunks() == 0
            ? "the nodes have about the same number of bytes already"
            : text + (failed == 0 ? "" : ", " + failed + " failed"));
  }
}
