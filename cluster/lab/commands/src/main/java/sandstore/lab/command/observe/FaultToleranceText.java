package sandstore.lab.command.observe;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.Survival;
import sandstore.lab.view.SurvivalFields;
import sandstore.lab.view.SurvivalText;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;
import sandstore.proto.Consistency;
import sandstore.proto.PromiseCount;
import sandstore.proto.PromisesRequest;
import sandstore.proto.PromisesResponse;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.ReplicaList;
import sandstore.wire.chunk.SafetyRule;
import sandstore.wire.erasure.FragmentChecksums;

/** Describes how many nodes or zones may fail before data is lost, from the healthy copies. */
final class FaultToleranceText {
  private final ClusterView view;
  private final Map<NodeId, String> zones;
  private final SafetyRule rule;
  private final List<NodeId> counted;

  /**
   * The failures that the chunks of a file survive.
   *
   * @param promise in words
   */
  record ToleranceFields(
      String promise, int survivesNodes, int survivesZones, SurvivalFields survives) {}

  /**
   * @param files how many files have this fault tolerance
   */
  record Count(long files, @JsonUnwrapped ToleranceFields tolerance) {}

  FaultToleranceText(ClusterView view) {
    this.view = view;
    this.zones = view.zones();
    this.rule = SafetyRule.inZones(zones);
    this.counted = view.nodeIds(node -> view.abilities(node.id()).countsAsCopy());
  }

  /**
   * The fault tolerance of a file.
   *
   * @param found what each running node reports about the chunks
   */
  FaultTolerance of(List<ChunkRef> chunks, Map<NodeId, Map<ChunkKey, ChunkState>> found) {
    return chunks.stream()
        .map(chunk -> of(chunk, found))
        .reduce(FaultTolerance.NOTHING_TO_LOSE, FaultTolerance::and);
  }

  /** Only listed replicas count, because a reader asks no other node. */
  private FaultTolerance of(ChunkRef chunk, Map<NodeId, Map<ChunkKey, ChunkState>> found) {
    Set<NodeId> sound = new HashSet<>();
    Map<Integer, Integer> checksums = new HashMap<>();
    for (String name : ChunkRefs.nodes(chunk)) {
      NodeId node = new NodeId(name);
      ChunkState state = found.getOrDefault(node, Map.of()).get(ChunkKey.of(chunk.getId()));
      if (state != null && counted.contains(node) && ChunkRefs.isSound(chunk, state)) {
        sound.add(node);
        checksums.put(state.getId().getFragment(), state.getCrc32C());
      }
    }
    Redundancy redundancy = Redundancy.of(chunk);
    ReplicaList list = ReplicaList.of(chunk);
    FaultTolerance tolerance = rule.survives(list, sound::contains);
    if (redundancy.isCoded() && !FragmentChecksums.fit(chunk, checksums)) {
      for (NodeId wrong : sound) { // a fragment is wrong, and it can be any of them
        tolerance =
            tolerance.and(rule.survives(list, Sets.difference(sound, Set.of(wrong))::contains));
      }
    }
    return tolerance;
  }

  /** What the bytes survive. It says "the data" if the file's availability is another answer. */
  String words(FaultTolerance tolerance, boolean coded) {
    String text;
    if (tolerance.equals(FaultTolerance.NOTHING_TO_LOSE)) {
      text = "empty: nothing to lose";
    } else if (!tolerance.isAvailable()) {
      text =
          (SurvivalText.hasUncountedSources(view) ? "may be " : "")
              + "unreadable: a chunk has "
              + (coded ? "too few intact fragments" : "no intact copy")
              + " on healthy nodes";
    } else if (tolerance.nodes() == 0) {
      text =
          "no redundancy: a chunk has " + (coded ? "no spare fragment" : "only one healthy copy");
    } else {
      String subject = availability(tolerance).isPresent() ? "the data " : "";
      text = subject + "survives the loss of " + tolerance.losses(view.failureUnit());
    }
    return style(tolerance).of(text);
  }

  /** The second answer, if the metadata survives less than these chunks. */
  Optional<String> availability(FaultTolerance tolerance) {
    return SurvivalText.availability(Survival.now(tolerance, view), view);
  }

  /** The value of the JSON field {@code promise}. Programs compare it, so it cannot change. */
  private String promise(FaultTolerance tolerance, boolean coded) {
    if (!coded || tolerance.nodes() > 0) {
      return tolerance.describe(view.failureUnit());
    }
    return tolerance.isAvailable()
        ? "readable, but survives no further loss"
        : "lost for now: too little of a chunk is on live nodes";
  }

  private static Style style(FaultTolerance tolerance) {
    if (!tolerance.isAvailable()) {
      return Style.BAD;
    }
    return tolerance.nodes() == 0 ? Style.WARN : Style.GOOD;
  }

  /** For {@code --json}. */
  ToleranceFields fields(FaultTolerance tolerance, boolean coded) {
    boolean empty = tolerance.equals(FaultTolerance.NOTHING_TO_LOSE);
    return new ToleranceFields(
        promise(tolerance, coded),
        empty ? zones.size() : tolerance.nodes(),
        empty ? Set.copyOf(zones.values()).size() : tolerance.zones(),
        Survival.now(tolerance, view).fields(view));
  }

  /** The fault tolerance of all files and of the metadata, the worst files first. */
  record Summary(List<String> text, List<Count> files) {}

  /** Asks the leader; without a leader, any running node, which answers from its own state. */
  Summary summary(Cluster cluster) {
    Optional<NodeView> node = view.leader().or(() -> view.running().stream().findFirst());
    if (node.isEmpty()) {
      return new Summary(List.of("no node is running: nothing can be read"), List.of());
    }
    boolean confirms = view.leader().isPresent() && cluster.clock().state().isNormal();
    var request =
        PromisesRequest.newBuilder()
            .addAllAlive(NodeId.names(counted))
            .setConsistency(confirms ? Consistency.LINEARIZABLE : Consistency.STALE);
    PromisesResponse answer = cluster.calls().files(node.get().id()).promises(request.build());
    List<String> text = new ArrayList<>();
    List<Count> files = new ArrayList<>();
    for (PromiseCount count : answer.getCountsList()) {
      FaultTolerance tolerance =
          count.getEmpty()
              ? FaultTolerance.NOTHING_TO_LOSE
              : new FaultTolerance(count.getNodes(), count.getZones());
      String noun = count.getFiles() == 1 ? "file " : "files";
      text.add(
          TextTable.row("%8s %s  %s", count.getFiles(), noun, words(tolerance, count.getCoded())));
      availability(tolerance).ifPresent(line -> text.add(" ".repeat(16) + line));
      files.add(new Count(count.getFiles(), fields(tolerance, count.getCoded())));
    }
    if (!view.voters().isEmpty()) {
      text.add(metadata(view.voters()));
    }
    text.add(
        Style.DIM.of(
            "as of entry %s, counted by %s; only copies on healthy nodes count"
                .formatted(answer.getStamp().getAppliedIndex(), node.get().id())));
    return new Summary(text, files);
  }

  /** Without a majority of the voters, clients cannot find the chunks of a file. */
  private String metadata(List<NodeId> voters) {
    long voting = voters.stream().filter(v -> view.abilities(v).votes()).count();
    FaultTolerance tolerance = Survival.now(FaultTolerance.NOTHING_TO_LOSE, view).metadata();
    String words =
        tolerance.isAvailable() ? SurvivalText.tolerates(tolerance, view) : "no majority";
    return "metadata: %s of %s voters are available; %s"
        .formatted(voting, voters.size(), style(tolerance).of(words));
  }
}
