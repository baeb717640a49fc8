package sandstore.lab.command.repair;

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
import sandstore.lab.command.shared.RepairText;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.RepairState;
import sandstore.proto.BeginRequest;
import sandstore.proto.Failure;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.text.English;

@AutoService(LabCommand.class)
@Rights
@Allow(to = {LESSON, REMOTE})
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

  /**
   * @param failed chunks
   * @param moved chunks
   */
  @ResultKind("rebalance")
  record Moves(long bytes, long failed, long moved) {}

  @Override
  public void run(CommandContext context) throws InterruptedException {
    if (!when.equals("now")) {
      throw new UsageException("the only argument of rebalance is now", "rebalance now");
    }
    long endedBefore = context.view().repairState().ended(WORK);
    var rebalance = sandstore.proto.Rebalance.getDefaultInstance();
    var moves = RepairText.begin(context, BeginRequest.newBuilder().setRebalance(rebalance));
    long failed = 0;
    if (moves.getChunks() > 0) {
      ClusterView begun = context.view();
      RepairText.follow(
          context,
          RepairState.WorkKind.REBALANCE,
          v -> v.repairState().ended(WORK) > endedBefore || !hasSameLeader(begun, v) ? 0 : 1);
      if (!hasSameLeader(begun, context.view())) {
        throw new UnknownOutcome(
            Failure.Code.LEADER_STEPPED_DOWN,
            "rebalancing stopped, because the leader changed; some copies may have moved");
      }
      RepairState.Work work = context.view().repairState().works().get(WORK);
      failed = work == null ? 0 : work.problems();
    }
    long moved = moves.getChunks() - failed;
    String copies = English.count(moved, "copy");
    List<String> text = new ArrayList<>();
    if (moves.getChunks() == 0) {
      text.add("nothing was moved: no safe move would improve the balance");
    } else if (failed == 0) {
      text.add(copies + " (" + ByteSizes.of(moves.getBytes()) + ") moved");
    } else {
      text.add(copies + " moved, " + Style.WARN.of(failed + " failed"));
    }
    text.addAll(SkippedNodes.warning("left out", SkippedNodes.byLeader(context.view())));
    context.result(new Moves(moves.getBytes(), failed, moved), text);
  }

  private static boolean hasSameLeader(ClusterView before, ClusterView now) {
    return now.leader().isPresent()
        && now.leader().map(NodeView::term).equals(before.leader().map(NodeView::term));
  }
}
