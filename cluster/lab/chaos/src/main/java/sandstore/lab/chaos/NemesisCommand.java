package sandstore.lab.chaos;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.ClusterNeed;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.chaos.nemesis.ClockFaults;
import sandstore.lab.chaos.nemesis.Nemesis;
import sandstore.lab.chaos.nemesis.Schedule;
import sandstore.lab.chaos.nemesis.SchedulePlanner;
import sandstore.lab.chaos.nemesis.SchedulePlayer;
import sandstore.lab.chaos.nemesis.ScheduleStep;
import sandstore.lab.chaos.nemesis.StepResult;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lab.topology.TopologyGate;
import sandstore.wire.settings.TopologyKind;

/** Starts and stops a schedule of faults. */
@AutoService(LabCommand.class)
@Rights
@Allow(
    to = {LESSON, REMOTE},
    options = "--seed --for --save --force")
@Command(
    name = "nemesis",
    headerHeading = "Proving",
    description = "Injects faults on a random schedule while clients use the store.",
    footer = {
      "A nemesis injects one kind of fault. Several nemeses take turns, and their faults may",
      "overlap. The same seed gives the same schedule. --save writes the schedule as JSON, and",
      "the action replay runs such a file. At the end, the nemesis heals its faults.",
      "",
      "  nemesis list",
      "  nemesis start partitions",
      "  nemesis start partitions kills pauses --seed 7 --for 30s --save bad.json",
      "  nemesis replay bad.json",
      "  nemesis status",
      "  nemesis stop",
      "",
      "Related words: chaos, monkey, random."
    })
public final class NemesisCommand implements LabCommand {

  /**
   * @param lasts whether the fault is still active
   * @param seen whether an event showed its effect
   * @param problem why it could not begin or end, or empty
   */
  record Fault(String nemesis, String what, boolean lasts, boolean seen, String problem) {}

  /** The faults so far. */
  @ResultKind("nemesis")
  record Played(List<Fault> faults, @Nullable Long seed) {}

  /** A new schedule. */
  @ResultKind("nemesis")
  record Started(int faults, List<String> nemeses, double seconds, long seed) {}

  record Listed(String about, String name) {}

  /** {@code nemesis list}. */
  @ResultKind("nemeses")
  record Nemeses(List<Listed> nemeses) {}

  enum Verb {
    START,
    REPLAY,
    STOP,
    STATUS,
    LIST;

    @Override
    public String toString() {
      return VerbParser.word(this);
    }
  }

  private static final int MAX_FILE_BYTES = 4 << 20;
  private static final double MAX_SECONDS = 86_400;

  @Parameters(
      index = "0",
      paramLabel = "VERB",
      parameterConsumer = VerbParser.class,
      description = "start, replay, stop, status or list")
  private Verb verb = Verb.LIST;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "NAME",
      completionCandidates = Names.class,
      description = "start: the names of the nemeses; replay: a saved schedule")
  private List<String> names = List.of();

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "the seed of the schedule (default: random)")
  private @Nullable Long seed;

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      converter = Quantities.AsDuration.class,
      description = "the duration of the schedule (default: 60s)")
  private Duration time = Duration.ofSeconds(60);

  @Option(names = "--save", paramLabel = "FILE", description = "write the schedule to this file")
  private @Nullable String save;

  @Option(names = "--force", description = "let --save replace an unrelated or edited file")
  private boolean force;

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    switch (verb) {
      case LIST -> list(context);
      case START -> start(context);
      case REPLAY -> replay(context);
      case STOP -> stop(context);
      case STATUS -> status(context);
    }
  }

  private static void list(CommandContext context) {
    List<String> text = new ArrayList<>();
    List<Listed> fields = new ArrayList<>();
    for (Nemesis n : context.view().gate().allowed(Nemesis.CATALOG.all())) {
      text.add(TextTable.row("%-13s%s", Style.STRONG.of(n.name()), n.description()));
      fields.add(new Listed(n.description(), n.name()));
    }
    context.result(new Nemeses(fields), text);
  }

  private void start(CommandContext context) throws IOException {
    if (names.isEmpty()) {
      throw new UsageException("NAME is missing", "nemesis start partitions; see nemesis list");
    }
    Cluster cluster = context.cluster();
    TopologyKind topology = cluster.spec().topology();
    int nodes = cluster.nodes().size();
    for (String name : names) {
      context.view().gate().require(Nemesis.CATALOG.named(name), "the nemesis " + name);
      if (Nemesis.CATALOG.named(name).changesMembers()) {
        ClusterNeed.SOFAJRAFT.require(cluster, "the nemesis " + name);
      }
      if (Nemesis.CATALOG.named(name).needsSites() && cluster.spec().sites().isEmpty()) {
        throw new UsageException(
            "this cluster has no sites", TopologyGate.replacementHint("up raft --sites 2+2+1"));
      }
      if (!Nemesis.CATALOG.named(name).fits(topology, nodes)) {
        throw new UsageException(
            name + " does not apply to " + cluster.spec().describe(),
            TopologyGate.replacementHint("up raft --nodes 5"));
      }
    }
    double seconds = time.toMillis() / 1e3;
    if (seconds < 2 || seconds > MAX_SECONDS) {
      throw new UsageException("a schedule must last between 2 s and 1 day", "--for 30s");
    }
    long chosen = seed == null ? ThreadLocalRandom.current().nextInt(1_000_000) : seed;
    double electionSeconds = cluster.spec().timing().electionTimeout().toMillis() / 1e3;
    var planner = new SchedulePlanner(topology, nodes, seconds, electionSeconds);
    play(context, planner.plan(chosen, names.stream().distinct().toList()));
  }

  private void replay(CommandContext context) throws IOException {
    if (names.size() != 1) {
      throw new UsageException("which file?", "nemesis replay FILE");
    }
    Path file = context.local(names.get(0));
    if (!Files.isRegularFile(file)) {
      throw new UsageException(
          "there is no schedule " + file, "nemesis start .. --save FILE writes one");
    }
    Schedule schedule = Schedule.parse(TextFile.read(file, MAX_FILE_BYTES).text());
    if (schedule.nodes() > context.cluster().nodes().size()) {
      throw new UsageException(
          "this schedule is for " + schedule.nodes() + " nodes",
          TopologyGate.replacementHint(
              "up " + schedule.topology() + " --nodes " + schedule.nodes()));
    }
    play(context, schedule);
  }

  private void play(CommandContext context, Schedule schedule) throws IOException {
    if (schedule.nemeses().contains(ClockFaults.NAME)
        && !context.cluster().clock().isControllable()) {
      throw new UsageException(
          "the nodes of this cluster share no clock",
          "the nemesis clock needs a cluster that the lab has started on this machine");
    }
    ChaosSession session = ChaosSession.of(context.lab(), context.cluster());
    session.requireNoNemesis(); // before the file is written
    if (save != null) {
      List<Path> inputs = verb == Verb.REPLAY ? List.of(context.local(names.get(0))) : List.of();
      OutputKind kind = OutputKind.of("nemesis --save", context.lab().home()).orEqual();
      OutputFile.of(context.local(save), kind.except(inputs).orAnyIf(force)).write(schedule.json());
    }
    session.play(schedule, result -> context.lab().broadcast(new Reply.Note(describe(result))));
    int faults = schedule.steps().size();
    String summary =
        ": %s faults in %s s, seed %s"
            .formatted(faults, Math.round(schedule.seconds()), schedule.seed());
    context.result(
        new Started(faults, schedule.nemeses(), schedule.seconds(), schedule.seed()),
        title(schedule) + summary + (save == null ? "" : "; saved as " + save));
  }

  private static String title(Schedule schedule) {
    return Style.STRONG.of(String.join(", ", schedule.nemeses()));
  }

  private static String describe(StepResult result) {
    String fault = "nemesis: " + result.step().what();
    if (!result.problem().isEmpty()) {
      return fault + ": " + Style.sanitize(result.problem());
    }
    String end = result.seen() ? " is over" : " is over, and no effect of it was observed";
    return result.active() ? fault : fault + end;
  }

  private static void stop(CommandContext context) throws InterruptedException {
    SchedulePlayer player =
        ChaosSession.of(context.lab(), context.cluster())
            .player()
            .orElseThrow(
                () -> new UsageException("no nemesis is running", "nemesis start partitions"));
    player.stop();
    show(context, player);
  }

  private static void status(CommandContext context) {
    var player = ChaosSession.of(context.lab(), context.cluster()).player();
    if (player.isEmpty()) {
      context.result(new Played(List.of(), null), "no nemesis has run since up");
    } else {
      show(context, player.get());
    }
  }

  private static void show(CommandContext context, SchedulePlayer player) {
    List<String> text = new ArrayList<>();
    List<Fault> faults = new ArrayList<>();
    Schedule schedule = player.schedule();
    List<StepResult> played = player.played();
    String count = played.size() + " of " + schedule.steps().size() + " faults";
    String soFar = player.running() ? " until now" : "";
    text.add(title(schedule) + ", seed " + schedule.seed() + ": " + count + soFar);
    for (StepResult result : played) {
      ScheduleStep step = result.step();
      faults.add(
          new Fault(step.nemesis(), step.what(), result.active(), result.seen(), result.problem()));
      String effect = result.seen() ? Style.GOOD.of("seen") : Style.BAD.of("no effect was seen");
      String state = result.active() ? Style.WARN.of("active") : effect;
      String problem = result.problem().isEmpty() ? "" : "; " + Style.sanitize(result.problem());
      text.add(TextTable.row("  %-13s %-40s %s%s", step.nemesis(), step.what(), state, problem));
    }
    context.result(new Played(faults, schedule.seed()), text);
  }

  /** For completion. */
  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Nemesis.CATALOG.names().iterator();
    }
  }
}
