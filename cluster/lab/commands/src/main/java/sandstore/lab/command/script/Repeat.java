package sandstore.lab.command.script;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.READ_ONLY;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.ClockUse;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CommandContext;
import sandstore.lab.CommandSource;
import sandstore.lab.LabCommand;
import sandstore.lab.Permissions;
import sandstore.lab.Rights;
import sandstore.lab.StartedJobs;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.syntax.UsageException;

@AutoService(LabCommand.class)
@Rights
@Allow(
    to = {LESSON, REMOTE, READ_ONLY},
    options = "--quiet")
@Command(
    name = "repeat",
    headerHeading = "Scripts",
    description = "Runs a command several times; $i counts the runs, from 1.",
    footer = {
      "In a repeat inside another one, $i counts the runs of the inner one.",
      "",
      "  repeat 100 put --text hello /greeting-$i",
      "  repeat --quiet 100 put --text hello /greeting-$i"
    })
public final class Repeat implements LabCommand {
  private static final int MAX_TIMES = 1_000_000;
  private static final Pattern INNER = Pattern.compile("repeat (--quiet )?\\S+");

  @Option(names = "--quiet", description = "show only the summary, not the output of each run")
  private boolean quiet;

  @Parameters(index = "0", paramLabel = "N", description = "the number of runs")
  private int times;

  @Parameters(
      index = "1..*",
      paramLabel = "COMMAND",
      arity = "1..*",
      description = "the command to run")
  private List<String> words = List.of();

  @ResultKind("repeat")
  record Repeated(int times) {}

  @Override
  public boolean allowsDashArguments() {
    return true;
  }

  @Override
  public ClockUse clockUse(CommandContext context) {
    return words.stream()
        .findFirst()
        .flatMap(context.lab()::spec)
        .map(spec -> ((LabCommand) spec.userObject()).clockUse(context))
        .orElse(ClockUse.JOB);
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    if (times < 1 || times > MAX_TIMES || words.isEmpty()) {
      throw new UsageException(
          "repeat runs a command 1 to " + MAX_TIMES + " times", "repeat 10 mkdir /d$i");
    }
    String line = command(context.typed());
    Consumer<Reply> replies =
        reply -> {
          if (!quiet || StartedJobs.isAboutJob(reply)) {
            context.reply(reply);
          }
        };
    boolean changes = mayChange(context, words.get(0));
    for (int i = 1; i <= times; i++) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      CommandResult result = context.run(numbered(line, i), replies);
      String time = " (run " + i + " of " + times + ")";
      context.propagateFailure(result.withMessage(result.stoppedAs("stopped") + time));
      if (changes) {
        context.changed("run", i);
      }
      context.progress("repeat", i, times, "times", "");
    }
    context.result(new Repeated(times), times == 1 ? "done once" : "done " + times + " times");
  }

  @Override
  public Optional<String> innerLine(List<String> typed) {
    return Optional.of(numbered(command(typed), 1));
  }

  /**
   * A repeat inside this one counts its own runs, so only its number of runs can use this count.
   */
  private static String numbered(String line, int run) {
    Matcher inner = INNER.matcher(line);
    int end = inner.lookingAt() ? inner.end() : line.length();
    return line.substring(0, end).replace("$i", Integer.toString(run)) + line.substring(end);
  }

  private static String command(List<String> typed) {
    return String.join(" ", typed.subList(typed.get(0).equals("--quiet") ? 2 : 1, typed.size()));
  }

  private static boolean mayChange(CommandContext context, String command) {
    return context
        .lab()
        .spec(command)
        .filter(spec ->
            Permissions.allows(CommandSource.Access.REMOTE_READ_ONLY, spec)
                || CommandCatalog.rights(spec).effect() == Rights.Effect.OBSERVES)
        .isEmpty();
  }
}
