package sandstore.lab.command.script;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.READ_ONLY;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.Job;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.health.ClockAdvice;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.syntax.UsageException;

@AutoService(LabCommand.class)
@Rights
@Allow(to = {LESSON, REMOTE, READ_ONLY})
@Command(
    name = "jobs",
    headerHeading = "Scripts",
    description = "Lists the background jobs: the commands that you typed with & at the end.",
    footer = {"  put big.iso &", "  jobs", "  wait job 1", "  cancel 1"})
public final class JobList implements ImmediateCommand {

  @ResultKind("jobs")
  record AllJobs(List<Listed> jobs) {}

  /**
   * @param bytes transferred so far
   * @param status the exit status; -1 while the job runs
   */
  record Listed(long bytes, String command, int number, boolean running, int status) {}

  @Override
  public void run(CommandContext context) {
    List<String> text = new ArrayList<>();
    List<Listed> fields = new ArrayList<>();
    for (Job job : context.jobs().list()) {
      Optional<CommandResult> ending = job.result();
      String state =
          ending
              .map(e -> e.status() == 0 ? "done" : e.outcome() + ": " + e.message())
              .orElse("running, " + ByteSizes.of(job.bytes()) + " so far");
      text.add(job.number() + "  " + job.source() + "  " + state);
      int status = ending.map(CommandResult::status).orElse(-1);
      fields.add(new Listed(job.bytes(), job.source(), job.number(), job.running(), status));
    }
    if (text.isEmpty()) {
      text.add("no jobs; a command that ends with & runs in the background");
    }
    if (context.jobs().running() && !context.view().clock().isNormal()) {
      text.add(ClockAdvice.reason(context.view().clock()));
    }
    context.result(new AllJobs(fields), text);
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
