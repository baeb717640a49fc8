package sandstore.lab.command.script;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.Job;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.syntax.UsageException;

@AutoService(LabCommand.class)
@Rights
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "cancel",
    headerHeading = "Scripts",
    description = "Stops a background job, as Ctrl-C would.",
    footer = {"  cancel 1"})
public final class Cancel implements ImmediateCommand {
  @Parameters(
      paramLabel = "JOB",
      description = "the number of the job, which the command jobs shows")
  private int number;

  /**
   * @param number of the job
   */
  @ResultKind("cancel")
  record Cancelled(int number) {}

  @Override
  public void run(CommandContext context) throws InterruptedException {
    Job job = JobList.job(context, number);
    if (!job.running()) {
      throw new UsageException("job " + number + " has ended already", "jobs shows its outcome");
    }
    job.cancel();
    boolean ended = job.await(Duration.ofSeconds(5)).isPresent();
    String text = "job " + number + (ended ? " is cancelled" : " is being cancelled");
    context.result(new Cancelled(number), text);
  }
}
