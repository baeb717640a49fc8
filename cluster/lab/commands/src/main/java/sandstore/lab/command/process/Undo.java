// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.process;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.ClockUse;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CommandContext;
import sandstore.lab.FaultHistory;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.shared.RemainingProblems;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/** Takes back the newest command of the {@link FaultHistory}. */
@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "undo",
    headerHeading = "Processes",
    description = "Takes back your last fault, where that is possible.",
    footer = {
      "The command starts a killed node, resumes a paused one, or puts links, disks, clocks and",
      "unsafe switches back as they were. Type it again for the fault before that one.",
      "It does not turn back time: elections and writes that happened meanwhile remain. It cannot",
      "take back an election, a delivered or dropped message, damage to data, or a recovery.",
      "In a lesson, retry restores the start of the whole task. For files, see help restore.",
      "",
      "  kill node2; undo",
      "  isolate leader; undo",
      "",
      "Related words: revert, rollback, oops, mistake."
    })
public final class Undo implements LabCommand {

  /**
   * @param line the command that was taken back
   */
  @ResultKind("undo")
  record Undone(String line) {}

  @Override
  public ClockUse clockUse(CommandContext context) {
    Cluster cluster = context.cluster();
    boolean mayCompleteJoin =
        cluster.nodes().stream()
            .anyMatch(node -> cluster.isJoining(node) && !cluster.processes().hasProcess(node));
    return mayCompleteJoin ? ClockUse.JOB : ClockUse.IMMEDIATE;
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    FaultHistory.Change change =
        FaultHistory.of(context.cluster())
            .pop()
            .orElseThrow(() ->
                new UsageException(
                    "there is no fault to undo",
                    "to see what is wrong, run \"why\"; to bring a file back, see help restore"));
    String line = Style.sanitize(change.line());
    List<String> text = new ArrayList<>();
    List<String> obstacles = List.of();
    Rollback rollback = new Rollback(context, change);
    Rights.Faults faults =
        CommandCatalog.rights(context.lab().spec(change.command()).orElseThrow()).faults();
    if (faults == Rights.Faults.RULES) {
      text.addAll(rollback.restoreRules());
    } else if (faults == Rights.Faults.PROCESSES) {
      obstacles = rollback.obstacles();
      text.addAll(rollback.restoreProcesses());
    }
    if (text.isEmpty()) {
      throw new UsageException(
          "undo cannot take back \""
              + line
              + "\""
              + (obstacles.isEmpty() ? "" : ": " + String.join(", ", obstacles))
              + "; nothing was changed",
          (context.isInLesson() ? "retry restores the start of this task; " : "")
              + "another undo takes back the fault before it");
    }
    text.addAll(obstacles);
    if (change.command().equals("powerloss")) {
      text.add("writes without fsync remain lost");
    }
    if (context.view().term() > change.before().view().term()) {
      text.add("the cluster has moved on to term " + context.view().term());
    }
    context.result(
        new Undone(change.line()),
        (obstacles.isEmpty() ? "undid \"" : "partly undid \"")
            + line
            + "\": "
            + String.join("; ", text));
    RemainingProblems.lines(context.view()).forEach(context::note);
  }
}
