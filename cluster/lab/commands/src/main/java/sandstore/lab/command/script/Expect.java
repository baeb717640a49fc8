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
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;

@AutoService(LabCommand.class)
@Rights
@Allow(to = {LESSON, REMOTE, READ_ONLY})
@Command(
    name = "expect",
    headerHeading = "Scripts",
    description = "Fails unless a condition is true now, or becomes true within a time.",
    footer = {
      "  expect leader == 'node2'",
      "  expect nodes.filter(n, n.alive).size() == 4 within 5s"
    })
public final class Expect implements ImmediateCommand {
  @Parameters(paramLabel = "CONDITION", arity = "1..*", description = "CONDITION [within 5s]")
  private List<String> words = List.of();

  @Override
  public boolean allowsDashArguments() {
    return true;
  }

  @Override
  public void checkArguments(List<String> typed) {
    ConditionOptions.parse(typed, Duration.ZERO).check();
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    ConditionOptions.parse(context.typed(), Duration.ZERO).await(context, "expect");
  }
}
