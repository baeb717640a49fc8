package sandstore.lab.command.observe;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.ChunkRef;
import sandstore.proto.Consistency;
import sandstore.proto.PromiseCount;
import sandstore.proto.PromisesRequest;
import sandstore.proto.PromisesResponse;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.Redundancy;

/** Describes how many nodes or zones may fail before data is lost, from the nodes that run now. */
final class FaultToleranceText {
  private final ClusterView view;
  private final Map<NodeId, String> zones = new TreeMap<>();

  FaultToleranceText(ClusterView view) {
    this.view = view;
    view.nodes().values().forEach(n -> zones.put(n.id(), n.zone()));
  }

  /** Whether some zone has several nodes. */
  private boolean zonesMatter() {
    return Set.copyOf(zones.values()).size() < zones.size();
  }

  /**
   * The fault tolerance of a file.
   *
   * @param copies for each chunk, the nodes that have an intact copy or fragment
   */
  FaultTolerance of(List<ChunkRef> chunks, Function<ChunkRef, List<NodeId>> copies) {
    return chunks.stream()
        .map(chunk -> FaultTolerance.ofChunk(Redundancy.of(chunk), copies.apply(chunk), zones))
        .reduce(FaultTolerance.NOTHING_TO_LOSE, FaultTolerance::and);
  }

  String words(FaultTolerance tolerance, boolean coded) {
    return style(tolerance).of(withLoss(describe(tolerance, coded)));
  }

  /** A coded chunk is lost before its last fragment is, so it needs other words than copies. */
  private String describe(FaultTolerance tolerance, boolean coded) {
    if (!coded || tolerance.nodes() > 0) {
      return tolerance.describe(zonesMatter());
    }
    return tolerance.isAvailable()
        ? "readable, but survives no further loss"
        : "lost for now: too little of a chunk is on live nodes";
  }

  /** The shorter words are a value in JSON, so they stay there. */
  private static String withLoss(String words) {
    return words.replace("survives any", "survives the loss of any");
  }

  private static Style style(FaultTolerance tolerance) {
    if (!tolerance.isAvailable()) {
      return Style.BAD;
    }
    return tolerance.nodes() == 0 ? Style.WARN : Style.GOOD;
  }

  /** For {@code --json}. */
  Map<String, Object> fields(FaultTolerance tolerance, boolean coded) {
    boolean empty = tolerance.equals(FaultTolerance.NOTHING_TO_LOSE);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("promise", describe(tolerance, coded));
    fields.put("survivesNodes", empty ? zones.size() : tolerance.nodes());
    fields.put("survivesZones", empty ? Set.copyOf(zones.values()).size() : tolerance.zones());
    return fields;
  }

  /** The fault tolerance of all files and of the metadata, the worst files first. */
  record Summary(List<String> text, List<Map<String, Object>> files) {}

  /** Asks the leader; without a leader, any running node, which answers from its own state. */
  Summary summary(Cluster cluster) {
    Optional<NodeView> node = view.leader().or(() -> view.running().stream().findFirst());
    if (node.isEmpty()) {
      return new Summary(List.of("no node is running: nothing can be read"), List.of());
    }
    boolean leads = view.leader().isPresent();
    var request =
        PromisesRequest.newBuilder()
            .addAllAlive(view.running().stream().map(n -> n.id().name()).toList())
            .setConsistency(leads ? Consistency.LINEARIZABLE : Consistency.STALE);
    PromisesResponse answer = cluster.calls().files(node.get().id()).promises(request.build());
    List<String> text = new ArrayList<>();
    List<Map<String, Object>> files = new ArrayList<>();
    for (PromiseCount count : answer.getCountsList()) {
      FaultTolerance tolerance =
          count.getEmpty()
              ? FaultTolerance.NOTHING_TO_LOSE
              : new FaultTolerance(count.getNodes(), count.getZones());
      String noun = count.getFiles() == 1 ? "file " : "files";
      text.add("%8s %s  %s".formatted(count.getFiles(), noun, words(tolerance, count.getCoded())));
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("files", count.getFiles());
      fields.putAll(fields(tolerance, count.getCoded()));
      files.add(fields);
    }
    if (!view.voters().isEmpty()) {
      text.add(metadata(view.voters()));
    }
    text.add(
        Style.DIM.of(
            "files as of entry %s, counted by %s over the copies on running nodes"
                .formatted(answer.getStamp().getAppliedIndex(), node.get().id())));
    return new Summary(text, files);
  }

  /** Without a majority of the voters, clients cannot find the chunks of a file. */
  private String metadata(List<NodeId> voters) {
    List<String> alive =
        voters.stream()
            .filter(v -> view.hasNode(v, NodeView::alive))
            .map(v -> zones.getOrDefault(v, v.name()))
            .toList();
    FaultTolerance tolerance = FaultTolerance.of(alive, voters.size() / 2 + 1);
    String words = tolerance.isAvailable() ? tolerance.survives(zonesMatter()) : "no majority";
    return "metadata: %s of %s voters run, %s"
        .formatted(alive.size(), voters.size(), style(tolerance).of(withLoss(words)));
  }
}
