package sandstore.lab.command.script;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.READ_ONLY;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.Job;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.ResultKind;

@AutoService(LabCommand.class)
@Rights
@Allow(to = {LESSON, REMOTE, READ_ONLY})
@Command(
    name = "wait",
    headerHeading = "Scripts",
    description = "Waits until a condition is true, or a job has ended.",
    footer = {
      "A condition is a CEL (Common Expression Language) expression over the values that status",
      "shows. A condition whose value is unknown counts as not true.",
      "",
      "  wait leader != '' within 5s",
      "  wait underReplicated == 0 within 60s",
      "  wait job(1).bytes > 100000000",
      "  wait job 1"
    })
public final class Wait implements ImmediateCommand {
  @Parameters(
      paramLabel = "CONDITION",
      arity = "1..*",
      description = "CONDITION [within 5s], or job N; the default limit is 30s, and none for a job")
  private List<String> words = List.of();

  /** {@code wait job N}. */
  @ResultKind("wait")
  record JobEnded(int job) {}

  @Override
  public boolean allowsDashArguments() {
    return true;
  }

  @Override
  public void checkArguments(List<String> typed) {
    ConditionOptions options = ConditionOptions.parse(typed, Duration.ZERO);
    if (!isForJob()) {
      options.check();
    }
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    if (isForJob()) {
      awaitJob(context, Integer.parseInt(words.get(1)));
    } else {
      ConditionOptions.parse(context.typed(), Duration.ofSeconds(30)).await(context, "wait");
    }
  }

  private boolean isForJob() {
    return words.get(0).equals("job") && words.size() > 1 && words.get(1).matches("[0-9]{1,9}");
  }

  private static void awaitJob(CommandContext context, int number) throws InterruptedException {
    Job job = JobList.job(context, number);
    if (!ConditionOptions.parse(context.typed(), Duration.ofDays(1))
        .limit()
        .await(context, time -> job.await(time).isPresent())) {
      WaitLimit.fail(context, "job " + number + " is still running: " + job.source());
    }
    context.repeatResults(job);
    context.result(new JobEnded(number), "job " + number + " has ended");
    context.propagateFailure(job.result().orElseThrow());
  }
}
