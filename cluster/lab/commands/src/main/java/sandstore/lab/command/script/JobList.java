package sandstore.lab.command.script;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.Job;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.health.ClockAdvice;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.syntax.UsageException;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_KEY)
@Command(
    name = "jobs",
    headerHeading = "Scripts",
    description = "Lists the background jobs: the commands that you typed with & at the end.",
    footer = {"  put big.iso &", "  jobs", "  wait job 1", "  cancel 1"})
public final class JobList implements ImmediateCommand {
  @Override
  public void run(CommandContext context) {
    List<String> text = new ArrayList<>();
    List<Map<String, Object>> fields = new ArrayList<>();
    for (Job job : context.jobs().list()) {
      Optional<CommandResult> ending = job.result();
      String state =
          ending
              .map(e -> e.status() == 0 ? "done" : e.outcome() + ": " + e.message())
              .orElse("running, " + ByteSizes.of(job.bytes()) + " so far");
      text.add(job.number() + "  " + job.source() + "  " + state);
      fields.add(
          Map.of(
              "number", job.number(),
              "command", job.source(),
              "running", job.running(),
              "bytes", job.bytes(),
              "status", ending.map(CommandResult::status).orElse(-1)));
    }
    if (text.isEmpty()) {
      text.add("no jobs; a command that ends with & runs in the background");
    }
    if (context.jobs().running() && !context.view().clock().isNormal()) {
      text.add(ClockAdvice.reason(context.view().clock()));
    }
    context.result("jobs", Map.of("jobs", fields), text);
  }

  /**
   * @throws UsageException if there is no job of this number
   */
  static Job job(CommandContext context, int number) {
    var job = context.jobs().job(number);
    return job.orElseThrow(
        () -> new UsageException("there is no job " + number, "jobs lists them"));
  }
}
