package sandstore.lab.chaos;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.ClockUse;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.chaos.invariant.InvariantMonitor;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.syntax.UsageException;

/** Lists the invariants and their states. */
@AutoService(LabCommand.class)
@Rights
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "invariants",
    headerHeading = "Proving",
    description = "Lists the invariants, and shows whether each one has held so far.",
    footer = {
      "The lab starts to check the invariants at the first workload, nemesis or invariants",
      "command, and checks them until the cluster goes down. The line below the prompt shows",
      "their state: green if they hold, yellow if one was only partly checked, and red, with the",
      "id of the event, if one was violated.",
      "The action judge runs the final checks; I10 and I11 are pending until then. Before you use",
      "it, stop the workloads and the nemesis, and heal all faults.",
      "Exit status: 1 if an invariant was violated, 3 if one could not be checked.",
      "",
      "  invariants",
      "  workload stop; nemesis stop; invariants judge"
    })
public final class InvariantsCommand implements LabCommand {
  private static final int NOT_JUDGED = 3;
  private static final int MAX_PATHS = 10;

  @Parameters(
      arity = "0..1",
      paramLabel = "judge",
      completionCandidates = Judge.class,
      description = "run the final checks")
  private @Nullable String verb;

  /**
   * @param remarks as in {@code check}
   */
  @ResultKind("invariants")
  record Verdicts(List<InvariantMonitor.Report> invariants, List<String> remarks) {}

  @Override
  public ClockUse clockUse(CommandContext context) {
    return verb == null ? ClockUse.JOB : ClockUse.FULL_SPEED;
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    ChaosSession session = ChaosSession.of(context.lab(), context.cluster());
    InvariantMonitor monitor = session.monitor();
    if (verb != null) {
      judge(context, session, verb);
    } else {
      monitor.catchUp();
    }
    List<String> text = new ArrayList<>();
    List<InvariantMonitor.Report> reports = monitor.reports();
    boolean broken = false;
    boolean unknown = false;
    for (InvariantMonitor.Report report : reports) {
      broken |= report.state() == InvariantMonitor.State.BROKEN;
      unknown |= report.state() == InvariantMonitor.State.UNKNOWN;
      text.add(line(report));
      report.sentences().forEach(s -> text.add("     " + Style.sanitize(s)));
      if (!report.unjudgedPaths().isEmpty()) {
        text.add(
            "     not checked: "
                + Style.sanitize(
                    Joiner.on(", ").join(Iterables.limit(report.unjudgedPaths(), MAX_PATHS)))
                + (report.unjudgedPaths().size() > MAX_PATHS ? ", and more" : ""));
      }
    }
    List<String> remarks = monitor.historyRemarks();
    remarks.forEach(remark -> text.add(Style.DIM.of("I1 and I2: " + remark)));
    context.result(new Verdicts(reports, remarks), text);
    if (broken) {
      throw new ExpectationFailedException("an invariant is broken");
    }
    if (unknown) {
      context.propagateFailure(
          new CommandResult(NOT_JUDGED, "an invariant could not be checked", ""));
    }
  }

  private static void judge(CommandContext context, ChaosSession session, String verb)
      throws InterruptedException {
    if (!verb.equals("judge")) {
      throw new UsageException("there is no verb " + Style.sanitize(verb), "invariants judge");
    }
    if (!session.running().isEmpty()) {
      throw new UsageException("a workload is running", "workload stop");
    }
    session.requireNoNemesis();
    if (!context.view().faults().isEmpty() || !context.view().nodeFaults().isEmpty()) {
      throw new UsageException("faults are still active", "heal; start all");
    }
    session.monitor().finalCheck();
  }

  private static String line(InvariantMonitor.Report report) {
    String state =
        switch (report.state()) {
          case HOLDS ->
              report.unjudgedPaths().isEmpty()
                  ? Style.GOOD.of("holds ")
                  : Style.WARN.of("holds in part");
          case PENDING -> Style.DIM.of("pending");
          case BROKEN -> Style.BAD.of("broken");
          case UNKNOWN -> Style.WARN.of("not judged");
        };
    return TextTable.row("%-3s  ", report.id()) + state + "  " + report.says();
  }

  /** For completion. */
  static final class Judge implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("judge").iterator();
    }
  }
}
