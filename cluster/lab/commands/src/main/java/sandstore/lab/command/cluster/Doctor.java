package sandstore.lab.command.cluster;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.doctor.CheckFinding;
import sandstore.lab.doctor.CheckFinding.Level;
import sandstore.lab.doctor.HealthCheck;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.syntax.UsageException;

@AutoService(LabCommand.class)
@Rights
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "doctor",
    headerHeading = "Cluster",
    description = "Says what is wrong with this machine, and what to do about it.")
public final class Doctor implements ImmediateCommand {

  @ResultKind("doctor")
  record Findings(List<CheckFinding> findings) {}

  @Override
  public void run(CommandContext context) throws InterruptedException {
    examine(context.lab().home(), context.json(), context::reply);
  }

  /**
   * Checks the machine. It needs no lab, because a problem may keep the lab from starting.
   *
   * @throws UsageException if the lab cannot work before a problem is solved
   */
  public static void examine(Path home, boolean json, Consumer<Reply> replies)
      throws InterruptedException {
    List<CheckFinding> findings = new HealthCheck(home, System.getenv()).run();
    List<String> text = new ArrayList<>();
    for (CheckFinding f : findings) {
      Style style =
          switch (f.level()) {
            case OK -> Style.GOOD;
            case WARN -> Style.WARN;
            case PROBLEM -> Style.BAD;
          };
      String level = f.level().name().toLowerCase(Locale.ROOT);
      text.add(TextTable.row("%-8s %-11s %s", style.of(level), f.about(), f.found()));
      if (!f.remedy().isEmpty()) {
        text.add("         " + f.remedy());
      }
    }
    replies.accept(new Reply.Result(new Findings(findings), text, json));
    long problems = findings.stream().filter(f -> f.level() == Level.PROBLEM).count();
    if (problems > 0) {
      throw new UsageException(
          problems == 1 ? "there is a problem" : "there are " + problems + " problems",
          "the line below each problem says what to do");
    }
  }
}
