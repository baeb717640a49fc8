package sandstore.lab.command.cluster;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.ClusterLifecycle;
import sandstore.lab.CommandContext;
import sandstore.lab.CompilerFlags;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.StartMode;
import sandstore.lab.cluster.control.NodeEndpoints;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.cluster.state.SiteLayout;
import sandstore.lab.command.quorum.QuorumSwitches;
import sandstore.lab.command.quorum.RingOptions;
import sandstore.lab.command.shared.NodeText;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.command.shared.RemainingProblems;
import sandstore.lab.command.shared.SiteReport;
import sandstore.lab.command.shared.TimingOptions;
import sandstore.lab.health.ProblemText;
import sandstore.lab.health.Problems;
import sandstore.lab.process.MachineMemory;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.topology.Needs;
import sandstore.lab.topology.TopologyGate;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.RingState;
import sandstore.lab.view.SiteText;
import sandstore.leaderless.QuorumRules;
import sandstore.proto.QuorumSettings;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PlacementName;
import sandstore.wire.member.Voters;
import sandstore.wire.settings.OwnRaftSettings;
import sandstore.wire.settings.Timing;
import sandstore.wire.settings.TopologyFeature;
import sandstore.wire.settings.TopologyKind;

@AutoService(LabCommand.class)
@Rights
@Allow(
    to = {LESSON, REMOTE},
    options =
        QuorumSwitches.NAMES
            + " --conflicts --virtual-nodes --nodes --zones --sites --witness --rtt --bandwidth --replicas --placement --chunk-size --pace --election-timeout --heartbeat --suspect-after --dead-after --hedge-after --retry --tls --lasting --survivors")
@Command(
    name = "up",
    modelTransformer = Up.Placements.class,
    headerHeading = "Cluster",
    description = "Starts a new cluster of real node processes, or restarts the existing one.",
    footer = {
      "basic: one node. It shows what fsync is for.",
      "replicated: a primary and backups with heartbeats, without consensus. It loses",
      "  acknowledged writes if the network splits.",
      "raft: a Raft group replicates the metadata; chunks have copies on several nodes.",
      "leaderless: equal nodes on a ring, with read and write quorums, as in Dynamo; see help quorum.",
      "",
      Up.PLACEMENTS,
      "",
      "At the pace manual, election timeouts never expire, and each log entry is sent in its own",
      "  message. Messages of Raft, except heartbeats, are held: control them with elect, held,",
      "  step, deliver and drop. A write blocks until you deliver its messages, so run it in the",
      "  background, as in: mkdir /a &",
      "",
      "Without a topology, the command restarts the cluster whose data is in the lab's home. You",
      "can choose other timers for the restart. They are no faults, so heal does not change them.",
      "",
      "  up",
      "  up raft --nodes 5",
      "  up replicated",
      "  up leaderless --nodes 5",
      "  up raft --pace manual",
      "  up raft --nodes 5 --election-timeout 150-300ms --heartbeat 50ms",
      "  up raft --nodes 6 --zones 3 --replicas 2",
      "  up raft --nodes 6 --zones 3 --replicas 2 --placement random",
      "  up raft --sites 2+2+1 --witness site3 --rtt 30ms",
      "  up raft --lasting",
      "  up raft --rules 'python3 raft.py'",
      "  up raft --on host1,host2,host3",
      "  up raft --bind 0.0.0.0 --tls certs",
      "",
      "Related words: boot, launch, spawn, create, new, cluster, spin, setup, begin."
    })
public final class Up implements ImmediateCommand {
  /** In the help, it stands for one line about each placement policy. */
  static final String PLACEMENTS = "PLACEMENTS";

  private static final String MANUAL =
      "you deliver the messages of Raft: held shows them, step delivers the oldest";

  @Parameters(
      paramLabel = "TOPOLOGY",
      arity = "0..1",
      description = "basic, replicated, raft (the default) or leaderless")
  private @Nullable String topology;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "the number of nodes (default: 3; 1 for basic)")
  private @Nullable Integer nodes;

  @Needs(TopologyFeature.CHUNKS)
  @Option(
      names = "--zones",
      paramLabel = "N",
      description = "the number of failure domains (default: one for each node)")
  private @Nullable Integer zones;

  @Option(
      names = "--sites",
      paramLabel = "N+N+N",
      description = "datacentres, with the number of nodes in each (raft only)")
  private @Nullable String sites;

  @Option(
      names = "--witness",
      paramLabel = "SITE",
      description = "a site that votes and stores no chunks")
  private @Nullable String witness;

  @Mixin private LinkOptions links = new LinkOptions();

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "the number of copies of each chunk or key (default: 3)")
  private @Nullable Integer replicas;

  @Needs(TopologyFeature.CHUNKS)
  @Option(
      names = "--placement",
      paramLabel = "POLICY",
      completionCandidates = Placements.class,
      description =
          "how to place copies: ${COMPLETION-CANDIDATES} (default: " + PlacementName.DEFAULT + ")")
  private @Nullable String placement;

  @Needs(TopologyFeature.CHUNKS)
  @Option(
      names = "--chunk-size",
      paramLabel = "SIZE",
      converter = Quantities.AsSize.class,
      description = "64KiB to 64MiB (default: 8MiB)")
  private @Nullable Long chunkSize;

  @Option(
      names = "--pace",
      paramLabel = "PACE",
      description =
          "election timeout: fast 500 ms, real 1 s (the default), slow 3 s; manual: no timeout")
  private @Nullable String pace;

  @Mixin private RingOptions ring = new RingOptions();

  @Mixin private TimingOptions.OfNodes timers = new TimingOptions.OfNodes();
  @Mixin private TimingOptions.OfReads reads = new TimingOptions.OfReads();
  @Mixin private TimingOptions.OfRetries retries = new TimingOptions.OfRetries();

  @Option(
      names = "--bind",
      paramLabel = "ADDRESS",
      description =
          "the address that nodes listen on; other than loopback only with --tls (default:"
              + " 127.0.0.1)")
  private String bind = NodeEndpoints.LOOPBACK.host();

  @Option(
      names = "--tls",
      paramLabel = "DIR",
      description =
          "a folder made by certs; nodes and clients authenticate each other with its"
              + " certificates")
  private @Nullable String certificates;

  @Option(
      names = "--lasting",
      description =
          "tune for hours of load: nodes are slower in the first minutes, then 2 to 3 times as"
              + " fast")
  private boolean lasting;

  @Option(
      names = "--survivors",
      description =
          "before recover: start only the nodes that have data, and do not wait for a leader")
  private boolean onlySurvivors;

  @Option(
      names = "--on",
      paramLabel = "HOST",
      split = ",",
      description = "copy the lab to these hosts over ssh, start a node on each, and join them")
  private List<String> hosts = List.of();

  @Option(
      names = "--rules",
      paramLabel = "COMMAND",
      description = "run your own Raft in place of SOFAJRaft; see help exercise")
  private @Nullable String rules;

  /**
   * A local cluster.
   *
   * @param leader empty if there is none
   * @param seconds the duration of the start
   * @param unheard running nodes that the leader does not yet consider alive
   */
  @ResultKind("up")
  record Started(
      String topology, Set<NodeId> nodes, String leader, double seconds, List<NodeId> unheard) {}

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    Optional<OwnRaftSettings> ownRaft =
        Optional.ofNullable(rules).map(command -> ownRaft(context, command));
    if (!hosts.isEmpty()) {
      new UpOnHosts(context, hosts).run(onHosts(context.lab().lifecycle()));
      return;
    }
    ClusterSpec spec = spec(context.lab().lifecycle().stored());
    AtomicBoolean noted = new AtomicBoolean();
    long started = System.nanoTime();
    ClusterLifecycle lifecycle = context.lab().lifecycle();
    boolean upgrades = lifecycle.upgradesHome();
    lifecycle.up(
        spec,
        new NodeEndpoints(bind, Optional.ofNullable(certificates).map(context::local)),
        lasting ? CompilerFlags.BOTH : CompilerFlags.DEFAULT,
        onlySurvivors ? StartMode.SURVIVORS : StartMode.SERVING,
        ownRaft,
        (done, total, what) -> {
          if (!noted.getAndSet(true)) { // the lab accepts the cluster before the first call
            MachineMemory memory = MachineMemory.read();
            if (!context.isInLesson() || MemoryCheck.isShort(spec.nodes(), memory)) {
              context.note(MemoryCheck.words(spec.nodes(), memory));
            }
          }
          context.progress("up", done, total, "nodes", what);
        });
    double seconds = (System.nanoTime() - started) / 1e9;
    ClusterView view = context.view();
    ClusterSpec running = context.spec();
    List<String> text = new ArrayList<>();
    text.add(
        running.describe()
            + (context.isInLesson()
                ? " is up: "
                : String.format(Locale.ROOT, " is up in %.1f s: ", seconds))
            + view.leader()
                .map(l -> leader(l, view))
                .or(() -> RingState.of(view).map(Up::quorums))
                .orElse(Style.WARN.of("no leader yet"))
            + unheard(view));
    text.addAll(
        onlySurvivors ? ProblemText.lines(Problems.of(view)) : RemainingProblems.lines(view));
    if (ownRaft.isPresent()) {
      text.add(NodeText.OWN_RAFT);
    }
    if (upgrades) {
      context.note(
          "the home has format "
              + context.format().stateFile().format()
              + " now; older versions of the lab cannot open it");
    }
    if (!view.sites().isEmpty()) {
      text.addAll(SiteReport.layout(view));
      text.addAll(SiteText.losses(view));
    }
    List<NodeId> learners =
        view.leader().map(NodeView::learners).orElse(List.of()).stream()
            .filter(node -> view.hasNode(node, NodeView::alive))
            .toList();
    if (!view.voters().isEmpty() && !learners.isEmpty()) {
      text.add(
          "only %s of the %s nodes vote, so a majority is %s of these; %s %s the log without a vote (help learner)"
              .formatted(
                  view.voters().size(),
                  view.nodes().size(),
                  view.majority(),
                  NodeText.joined(learners),
                  learners.size() == 1 ? "gets" : "get"));
    }
    if (running.manual()) {
      text.add(MANUAL);
    }
    String leader = view.leader().map(l -> l.id().name()).orElse("");
    context.result(
        new Started(view.topology(), view.nodes().keySet(), leader, seconds, view.unheard()), text);
  }

  /** The options must fit the topology that will start. */
  @Override
  public TopologyGate gate(CommandContext context) {
    return TopologyGate.of(
        !namesCluster()
            ? context.lab().lifecycle().stored().orElseGet(this::usual).topology()
            : usual().topology());
  }

  private boolean namesCluster() {
    return Stream.of(topology, nodes, zones, replicas, placement).anyMatch(Objects::nonNull);
  }

  @Override
  public void checkArguments(List<String> typed) {
    var unused = spec(Optional.empty());
  }

  private OwnRaftSettings ownRaft(CommandContext context, String command) {
    context.requireRightToRunPrograms();
    ClusterSpec spec = spec(context.lab().lifecycle().stored());
    boolean fits =
        spec.has(TopologyFeature.CONSENSUS)
            && spec.nodes() >= 3
            && spec.nodes() <= Voters.MAX_VOTERS
            && spec.sites().isEmpty()
            && hosts.isEmpty()
            && !onlySurvivors;
    if (!fits || command.isBlank()) {
      throw new UsageException(
          "--rules needs a command and raft with 3 to 5 nodes, without --sites, --on or --survivors",
          "up raft --rules 'python3 raft.py'");
    }
    Path folder = context.local(".").toAbsolutePath();
    context.consent().rememberOwnIn(folder, command);
    return new OwnRaftSettings(command, folder, false);
  }

  private ClusterSpec onHosts(ClusterLifecycle lifecycle) {
    boolean local =
        Stream.of(zones, sites, witness, certificates).anyMatch(Objects::nonNull)
            || lasting
            || onlySurvivors
            || !bind.equals(NodeEndpoints.LOOPBACK.host());
    if (nodes == null) {
      nodes = hosts.size();
    }
    ClusterSpec spec = spec(lifecycle.stored());
    if (local
        || !spec.has(TopologyFeature.CONSENSUS)
        || spec.manual()
        || spec.nodes() != hosts.size()) {
      throw new UsageException(
          "--on starts raft with one node for each host; it also takes --replicas, --placement, --chunk-size, the timers and a --pace with timeouts",
          "up raft --on host1,host2,host3");
    }
    return spec;
  }

  /** {@code node1 is leader in term 1}. */
  private static String leader(NodeView leader, ClusterView view) {
    String role = NodeView.roleWord(leader.role()).replace("single", "the only node");
    return Style.NODE.of(leader.id()) + " is " + role + " in term " + view.leaderTerm();
  }

  private static String quorums(RingState ring) {
    return ring.quorums() + "; any node takes a write";
  }

  private static String unheard(ClusterView view) {
    return view.leader()
        .filter(leader -> !view.unheard().isEmpty())
        .map(leader ->
            "; "
                + Style.WARN.of(
                    leader.id()
                        + " has not heard from "
                        + NodeText.joined(view.unheard())
                        + " yet"))
        .orElse("");
  }

  /** Lists the placement policies for help and completion. */
  static final class Placements implements Iterable<String>, IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec up) {
      List<String> footer = new ArrayList<>(List.of(up.usageMessage().footer()));
      int line = footer.indexOf(PLACEMENTS);
      footer.remove(line);
      for (PlacementName policy : PlacementName.policies()) {
        footer.add(line++, "The placement " + policy.name() + " " + policy.description() + ".");
      }
      up.usageMessage().footer(footer.toArray(String[]::new));
      return up;
    }

    @Override
    public Iterator<String> iterator() {
      return ClusterSpec.PLACEMENTS.iterator();
    }
  }

  private ClusterSpec spec(Optional<ClusterSpec> stored) {
    if (witness != null && sites == null) {
      throw new UsageException("--witness needs --sites", "up raft --sites 2+2+1 --witness site3");
    }
    ClusterSpec usual = usual();
    ClusterSpec shape =
        sites != null
            ? inSites(sites, usual, stored)
            : namesCluster() ? usual : stored.orElse(usual);
    return new ClusterSpec(
        shape.topology(),
        shape.nodes(),
        zones == null ? shape.zones() : zones,
        replicas == null ? shape.replicas() : replicas,
        placement == null ? shape.placement() : Style.sanitize(placement),
        chunkSize == null ? usual.chunkSize() : (int) Math.min(chunkSize, Integer.MAX_VALUE),
        pace == null ? usual.pace() : pace,
        chosen(),
        links.applyTo(shape.sites()),
        quorum(shape));
  }

  private QuorumSettings quorum(ClusterSpec shape) {
    return !shape.has(TopologyFeature.QUORUMS)
        ? shape.quorum()
        : ring.applyTo(
            replicas == null ? shape.quorum() : QuorumRules.defaults(shape.nodes(), replicas));
  }

  /** The same sites keep their stored distances, home and clients. */
  private ClusterSpec inSites(String sizes, ClusterSpec usual, Optional<ClusterSpec> stored) {
    SiteLayout asked = SiteLayout.of(sizes, witness == null ? "" : witness);
    String line = "up raft " + asked.options();
    int all = asked.firstSites().size();
    int storing = all - Collections.frequency(asked.firstSites(), asked.settings().getWitness());
    TopologyGate.of(usual.topology()).require(TopologyFeature.CONSENSUS, "--sites", line);
    if (zones != null
        || (nodes != null && nodes != all)
        || (placement != null && !placement.equals(usual.placement()))) {
      throw new UsageException("--sites decides the nodes, the zones and the placement", line);
    }
    if (replicas != null && (replicas < 2 || replicas > storing)) {
      throw new UsageException(
          "these sites hold "
              + (storing == 2 ? "2" : "2 to " + storing)
              + " copies of a chunk, not "
              + replicas,
          line);
    }
    SiteLayout layout =
        stored
            .map(ClusterSpec::sites)
            .filter(before -> before.options().equals(asked.options()))
            .orElse(asked);
    return new ClusterSpec(
        usual.topology(),
        all,
        asked.sizes().size(),
        Math.min(3, storing),
        usual.placement(),
        usual.chunkSize(),
        pace == null ? usual.pace() : pace,
        chosen(),
        links.applyTo(layout),
        usual.quorum());
  }

  private Timing chosen() {
    return timers.chosen().over(reads.chosen()).over(retries.chosen());
  }

  private ClusterSpec usual() {
    TopologyKind kind =
        topology == null ? TopologyKind.RAFT : ClusterSpec.parseTopology(Style.sanitize(topology));
    if (nodes != null && nodes < 1) {
      throw new UsageException(
          "a cluster has at least one node, not " + nodes, "up raft --nodes 3");
    }
    return ClusterSpec.withDefaults(kind, nodes == null ? 0 : nodes);
  }
}
