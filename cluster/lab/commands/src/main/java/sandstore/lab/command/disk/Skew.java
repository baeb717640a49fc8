package sandstore.lab.command.disk;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.network.FaultReply;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TypographicCharacters;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.RULES)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "skew",
    headerHeading = "Disks",
    description = "Shifts the wall clocks of nodes forward or back; 0s removes the shift.",
    footer = {
      "The skew is injected: the node adds an offset to the wall-clock time that the store reads.",
      "The machine's clock does not change.",
      "A leader with a wrong clock writes wrong times into the Raft log: the times of files, and",
      "the times at which sessions expire. The lease of unsafe readindex also uses this clock.",
      "Elections and timeouts use the monotonic clock, so they are not affected.",
      "",
      "  skew node2 +5s",
      "  skew leader -2m",
      "  skew node2 0s",
      "",
      "Related words: time, drift, shift."
    })
public final class Skew implements LabCommand {
  private static final String USAGE = "like this: skew node2 +5s";
  private static final long MAX_MILLIS = Duration.ofDays(3660).toMillis();

  @Parameters(
      paramLabel = "TARGET",
      arity = "1..*",
      completionCandidates = Examples.class,
      description = "TARGET [+-]DURATION")
  private List<String> words = List.of();

  @Override
  public void requireApplicable(CommandContext context) {
    if (words.size() < 2) {
      throw new UsageException("skew needs a node and a duration", USAGE);
    }
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    requireApplicable(context);
    List<NodeId> nodes = context.nodes(words.subList(0, words.size() - 1));
    long skew = millis(words.get(words.size() - 1));
    new FaultReply(context, "skew").changeNodes(nodes, rule -> rule.setSkewMillis(skew));
  }

  /** {@code -2m} is a duration, not an option. */
  @Override
  public boolean allowsDashArguments() {
    return true;
  }

  private static long millis(String typed) {
    String text = TypographicCharacters.signed(typed);
    long millis = Quantities.duration(text.replaceFirst("^[+-]", "")).toMillis();
    if (millis > MAX_MILLIS) {
      throw new UsageException("the clock skew can be at most 10 years", USAGE);
    }
    return text.startsWith("-") ? -millis : millis;
  }

  /** For completion. */
  static final class Examples extends ArrayList<String> {
    Examples() {
      super(List.of("+5s", "-5s", "0s"));
    }
  }
}
