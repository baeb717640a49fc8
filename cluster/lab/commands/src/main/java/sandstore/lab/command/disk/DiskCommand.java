package sandstore.lab.command.disk;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.network.FaultReply;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.NodeRule;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.FAULT, faults = Rights.Faults.RULES)
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "disk",
    headerHeading = "Disks",
    description = "Makes the disks of nodes full, slow or broken, or healthy again.",
    footer = {
      "These faults are injected: a layer inside the node, above the real file system, delays",
      "disk calls or returns errors. The real disk is not affected. The node handles the errors",
      "as it would handle real ones.",
      "",
      "full   the node refuses chunks, and can write only LEFT more bytes, for its log",
      "       (default: 64 MiB). Deleting a file frees its space, unless LEFT is 0B.",
      "slow   each write and each fsync takes this much longer.",
      "limit  the node stores at most N chunks per second. Up to 30 chunks wait in a queue,",
      "       and further ones fail.",
      "fail   each disk access fails with an I/O error.",
      "fsync  the next fsync of a chunk fails and discards the written bytes; later ones",
      "       succeed. The node then refuses chunks until you restart it.",
      "ok     the disk is healthy again, as after heal.",
      "",
      "A node that cannot write its log exits. Use the command start to run it again.",
      "",
      "  disk node2 full",
      "  disk leader full 0B",
      "  disk node2 slow 200ms",
      "  disk all limit 10",
      "  disk node2 fail",
      "  disk node2 fsync",
      "  disk node2 ok",
      "",
      "Related words: fill, drive, break."
    })
public final class DiskCommand implements LabCommand {
  private static final String USAGE = "like this: disk node2 full, slow 200ms, fail or ok";
  private static final List<String> STATES =
      List.of("full", "slow", "limit", "fail", "fsync", "ok");
  private static final long DEFAULT_BYTES_LEFT = 64L << 20;
  private static final int MAX_SLOW_MILLIS = 60_000;

  @Parameters(
      paramLabel = "TARGET",
      arity = "1..*",
      completionCandidates = States.class,
      description = "TARGET full [LEFT] | slow DURATION | limit N | fail | fsync | ok")
  private List<String> words = List.of();

  @Override
  public void requireApplicable(CommandContext context) {
    var unused = stateIndex();
  }

  private int stateIndex() {
    int state = Iterables.indexOf(words, STATES::contains);
    if (state < 1) {
      throw new UsageException("disk needs a node and a state", USAGE);
    }
    return state;
  }

  @Override
  public void checkArguments(List<String> typed) {
    int state = stateIndex();
    var unused = fault(words.get(state), words.subList(state + 1, words.size()), 0);
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    int state = stateIndex();
    List<NodeId> nodes = context.nodes(words.subList(0, state));
    UnaryOperator<NodeRule.Builder> fault =
        fault(
            words.get(state),
            words.subList(state + 1, words.size()),
            context.view().faultVersion() + 1);
    new FaultReply(context, "disk").changeNodes(nodes, rule -> fault.apply(healthy(rule)));
  }

  private static NodeRule.Builder healthy(NodeRule.Builder rule) {
    return rule.clearDiskFull()
        .clearDiskLeft()
        .clearDiskSlowMillis()
        .clearDiskFails()
        .clearFsyncError()
        .clearDiskLimit();
  }

  private static UnaryOperator<NodeRule.Builder> fault(
      String state, List<String> arguments, long version) {
    boolean takesArgument = state.equals("full") || state.equals("slow") || state.equals("limit");
    Quantities.requireEnd(takesArgument ? arguments.stream().skip(1).toList() : arguments, USAGE);
    switch (state) {
      case "full" -> {
        long left = arguments.isEmpty() ? DEFAULT_BYTES_LEFT : Quantities.size(arguments.get(0));
        return rule -> rule.setDiskFull(true).setDiskLeft(left);
      }
      case "slow" -> {
        long millis = arguments.isEmpty() ? 0 : Quantities.duration(arguments.get(0)).toMillis();
        if (millis < 1 || millis > MAX_SLOW_MILLIS) {
          throw new UsageException(
              "the delay of a disk must be between 1 ms and 1 minute",
              "like this: disk node2 slow 200ms");
        }
        return rule -> rule.setDiskSlowMillis((int) millis);
      }
      case "limit" -> {
        if (arguments.isEmpty() || !arguments.get(0).matches("[1-9][0-9]{0,2}")) {
          throw new UsageException(
              "the limit must be between 1 and 999 chunks per second",
              "like this: disk all limit 10");
        }
        return rule -> rule.setDiskLimit(Integer.parseInt(arguments.get(0)));
      }
      case "fsync" -> {
        return rule -> rule.setFsyncError(version);
      }
      case "fail" -> {
        return rule -> rule.setDiskFails(true);
      }
      default -> {
        return rule -> rule;
      }
    }
  }

  /** For completion. */
  static final class States extends ArrayList<String> {
    States() {
      super(STATES);
    }
  }
}
