package sandstore.lab.command.observe;

import com.google.auto.service.AutoService;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import sandstore.lab.ClockUse;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.command.shared.MetadataLookup;
import sandstore.lab.command.shared.ReadOptions;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.command.shared.ReplicaStates;
import sandstore.lab.command.shared.StorageText;
import sandstore.lab.eventtext.PlacementPicture;
import sandstore.lab.health.Problem;
import sandstore.lab.health.ProblemText;
import sandstore.lab.health.Problems;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.ChunkOwner;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.proto.ManifestResponse;
import sandstore.proto.OwnersResponse;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.text.English;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ANY_KEY, effect = Rights.Effect.OBSERVES)
@Command(
    name = "chunks",
    headerHeading = "Looking",
    description = "Shows the chunks of a file or of each node, and which failures files survive.",
    footer = {
      "  chunks",
      "  chunks /big.iso",
      "",
      "Related words: where, whereis, locate, find, replicas, placement, blocks, shards."
    })
public final class Chunks implements LabCommand {
  private static final int NAMED_OWNERS = 12;

  @Parameters(paramLabel = "REMOTE", arity = "0..1", description = "a file in the store")
  private @Nullable String remote;

  @Mixin private ReadOptions options = new ReadOptions();

  @Override
  public ClockUse clockUse(CommandContext context) {
    return MetadataLookup.clockUse(context);
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    if (remote == null) {
      ofNodes(context);
    } else {
      ofFile(context, RemoteFiles.path(context.remote(remote)));
    }
  }

  private static void ofNodes(CommandContext context) throws InterruptedException {
    Cluster cluster = context.cluster();
    ClusterView view = CountedView.of(context);
    List<String> text = new ArrayList<>();
    List<Map<String, Object>> nodes = new ArrayList<>();
    for (NodeView n : view.nodes().values()) {
      String chunks = English.count(n.chunks(), "chunk ", "chunks");
      String bytes = ByteSizes.of(n.chunkBytes());
      text.add("%s  %-6s  %13s  %10s".formatted(Style.NODE.of(n.id()), n.zone(), chunks, bytes));
      nodes.add(
          Map.of(
              "id", n.id().name(),
              "zone", n.zone(),
              "chunks", n.chunks(),
              "bytes", n.chunkBytes()));
    }
    FaultToleranceText.Summary summary = new FaultToleranceText(view).summary(cluster);
    text.addAll(summary.text());
    List<Problem> problems = Problems.of(cluster.events().snapshot());
    text.addAll(ProblemText.lines(problems));
    context.result(
        "chunks",
        Map.of(
            "nodes", nodes, "promises", summary.files(), "problems", ProblemText.fields(problems)),
        text);
  }

  private void ofFile(CommandContext context, String path) throws InterruptedException {
    Cluster cluster = context.cluster();
    MetadataLookup lookup = MetadataLookup.of(context, options.call(context));
    ManifestResponse answer = lookup.client().manifest(path, lookup.call());
    FileInfo info = answer.getManifest().getInfo();
    List<ChunkRef> chunks = answer.getManifest().getChunksList();
    ClusterView view = context.view();
    Map<NodeId, Map<ChunkKey, ChunkState.Condition>> found = new HashMap<>();
    Map<NodeId, Map<ChunkKey, ChunkState>> states = new HashMap<>();
    view.nodeIds(n -> n.alive() || n.process() == NodeView.Process.QUARANTINED)
        .forEach(node -> states.put(node, ReplicaStates.on(cluster, node, chunks)));
    view.nodeIds(n -> view.hasLostChunks(n.id())).forEach(node -> states.put(node, Map.of()));
    states.forEach(
        (node, on) -> found.put(node, Maps.transformValues(on, ChunkState::getCondition)));
    FaultToleranceText toleranceText = new FaultToleranceText(view);
    FaultTolerance tolerance = toleranceText.of(chunks, states);
    boolean coded = chunks.stream().anyMatch(c -> c.getData() > 1);
    String headline = RemoteFiles.describe(info) + ": " + toleranceText.words(tolerance, coded);
    Map<String, Object> fields = RemoteFiles.fields(info);
    List<String> storage = new ArrayList<>();
    toleranceText.availability(tolerance).ifPresent(storage::add);
    if (cluster.format().has(StoragePolicy.FORMAT)) {
      storage.addAll(storage(context, answer.getManifest(), fields));
    }
    String source =
        "list of chunks as of log entry %s, answered by %s"
            .formatted(answer.getStamp().getAppliedIndex(), answer.getStamp().getNode());

    List<NodeId> nodes = view.nodesBySite();
    List<String> text = new ArrayList<>(List.of(headline));
    text.addAll(storage);
    if (!view.sites().isEmpty()) {
      text.add(PlacementPicture.siteFrames(nodes, view.sites()));
    }
    text.addAll(PlacementPicture.draw(chunks, nodes, found, false));
    text.add(Style.DIM.of(source));
    List<String> sentences = new ArrayList<>(List.of(headline));
    sentences.addAll(storage);
    sentences.addAll(PlacementPicture.describe(chunks, nodes, found));
    sentences.add(source);
    fields.put("appliedIndex", answer.getStamp().getAppliedIndex());
    fields.putAll(toleranceText.fields(tolerance, coded));
    fields.put("sentences", sentences);
    fields.put("placement", chunks.stream().map(c -> placement(c, found)).toList());
    context.result("chunks", fields, text);
  }

  /** Says what the file's policy costs, and which files share its chunks. */
  private List<String> storage(CommandContext context, Manifest file, Map<String, Object> fields)
      throws InterruptedException {
    List<String> text = new ArrayList<>();
    List<ChunkRef> chunks = file.getChunksList();
    if (file.getInfo().hasPolicy() && !chunks.isEmpty()) {
      ClusterSpec spec = context.cluster().spec();
      StoragePolicy policy = StoragePolicy.of(file.getInfo().getPolicy());
      text.add(StorageText.asStored(policy, chunks, spec) + ": " + StorageText.cost(chunks, spec));

      fields.put("policy", StorageText.fields(policy, spec));
      fields.put("storedBytes", StorageText.storedBytes(chunks));
    }
    MetadataLookup lookup = MetadataLookup.of(context, options.call(context));
    OwnersResponse owners =
        lookup.client().versions().owners(file.getInfo().getPath(), lookup.call());
    if (owners.getFiles() + owners.getOlderVersions() > 1) {
      text.add(sharing(owners, chunks.size()));
    }
    fields.put(
        "sharedBy",
        owners.getOwnersList().stream()
            .map(
                o ->
                    Map.of(
                        "path",
                        o.getPath(),
                        "olderVersion",
                        o.getOlderVersion(),
                        "chunks",
                        o.getChunks()))
            .toList());
    return text;
  }

  /** {@code shared by 3 files: /a, /b, /c (2 chunks)}. */
  private static String sharing(OwnersResponse owners, int chunks) {
    StringJoiner names = new StringJoiner(", ");
    for (ChunkOwner owner : Iterables.limit(owners.getOwnersList(), NAMED_OWNERS)) {
      names.add(
          Style.sanitize(owner.getPath())
              + (owner.getOlderVersion() == 0 ? "" : " version " + owner.getOlderVersion())
              + (owner.getChunks() == chunks
                  ? ""
                  : " (" + English.count(owner.getChunks(), "chunk") + ")"));
    }
    long more = owners.getFiles() + owners.getOlderVersions() - NAMED_OWNERS;
    return "shared by "
        + English.count(owners.getFiles(), "file")
        + (owners.getOlderVersions() == 0
            ? ""
            : " and " + English.count(owners.getOlderVersions(), "older version"))
        + ": "
        + names
        + English.andMore(more);
  }

  private static Map<String, Object> placement(
      ChunkRef chunk, Map<NodeId, Map<ChunkKey, ChunkState.Condition>> found) {
    return Map.of(
        "chunk",
        ChunkKey.of(chunk.getId()).toString(),
        "length",
        ChunkRefs.plainLength(chunk),
        "storedLength",
        chunk.getLength(),
        "code",
        chunk.getData() > 1 ? Redundancy.of(chunk).describe(0) : "",
        "replicas",
        List.copyOf(chunk.getReplicasList()),
        "stored",
        NodeId.names(stored(chunk, found)));
  }

  /** The nodes that have an intact copy, in order. */
  private static List<NodeId> stored(
      ChunkRef chunk, Map<NodeId, Map<ChunkKey, ChunkState.Condition>> found) {
    ChunkKey key = ChunkKey.of(chunk.getId());
    return found.entrySet().stream()
        .filter(e -> e.getValue().get(key) == ChunkState.Condition.STORED)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}
