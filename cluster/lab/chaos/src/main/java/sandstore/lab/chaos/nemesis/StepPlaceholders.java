package sandstore.lab.chaos.nemesis;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import sandstore.client.Call;
import sandstore.client.StoreClient;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.StoreNames;
import sandstore.lab.cluster.clients.UnrecordedClient;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.StatChunksRequest;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.Redundancy;

/** Replaces the placeholders of a step by their current values. */
record StepPlaceholders(Cluster cluster, Random random) {
  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(8);
  private static final Call CALL = new Call(Optional.empty(), Duration.ofSeconds(5), false);

  /** A placeholder has no value now. */
  static final class NoValueException extends Exception {
    NoValueException(String message) {
      super(message);
    }
  }

  /**
   * A step with the values of its placeholders.
   *
   * @param chunk the first chunk of the step's file; null if it names no file
   */
  record Bound(ScheduleStep step, @Nullable ChosenChunk chunk) {}

  /** The first chunk of a file, and a node that has it. */
  record ChosenChunk(String file, ChunkId id, String holder) {}

  Bound bind(ScheduleStep step) throws InterruptedException, NoValueException {
    String all = String.join("\n", step.begin()) + "\n" + String.join("\n", step.end());
    Map<String, String> values = new LinkedHashMap<>();
    if (all.contains("{leader}") || all.contains("{others}")) {
      String leader = leader();
      values.put("{leader}", leader);
      var others = cluster.nodes().stream().map(NodeId::name).filter(n -> !n.equals(leader));
      values.put("{others}", String.join(",", others.toList()));
    }
    cluster.nodes().forEach(node -> values.put("{site of " + node + "}", cluster.zoneOf(node)));
    if (all.contains("{next}")) {
      int last = cluster.nodes().stream().mapToInt(NodeId::number).max().orElse(0);
      values.put("{next}", "node" + (last + 1));
    }
    ChosenChunk chunk = all.contains("{file}") ? chooseChunk() : null;
    if (chunk != null) {
      values.put("{file}", chunk.file());
      values.put("{holder}", chunk.holder());
    }
    return new Bound(
        new ScheduleStep(
            step.at(),
            step.seconds(),
            step.nemesis(),
            replaced(step.what(), values),
            step.begin().stream().map(l -> replaced(l, values)).toList(),
            step.end().stream().map(l -> replaced(l, values)).toList()),
        chunk);
  }

  /** Whether the workload has replaced or removed the chunk. False if no node answers. */
  boolean hasLeftItsFile(ChosenChunk chunk) throws InterruptedException {
    try (UnrecordedClient connection = cluster.openClient("nemesis")) {
      return connection.client().manifest(chunk.file(), CALL).getManifest().getChunksList().stream()
          .noneMatch(now -> now.getId().equals(chunk.id()));
    } catch (StoreException e) {
      return e.code() == Failure.Code.NOT_FOUND;
    }
  }

  private static String replaced(String line, Map<String, String> values) {
    String done = line;
    for (Map.Entry<String, String> e : values.entrySet()) {
      done = done.replace(e.getKey(), e.getValue());
    }
    return done;
  }

  private String leader() throws InterruptedException, NoValueException {
    cluster.awaitInClusterTime(v -> v.leader().isPresent(), LEADER_TIMEOUT);
    var leader = cluster.view().leader();
    return leader.orElseThrow(() -> new NoValueException("there is no leader")).id().name();
  }

  /**
   * Chooses a file in or just below a top-level folder, and a running node that has its first
   * chunk. If workloads have made folders, it chooses none of the user's.
   */
  private ChosenChunk chooseChunk() throws InterruptedException, NoValueException {
    try (UnrecordedClient connection = cluster.openClient("nemesis")) {
      StoreClient client = connection.client();
      List<FileInfo> all = client.list("/", "", 0, CALL).getEntriesList();
      StoreNames names = StoreNames.of(cluster);
      List<FileInfo> own =
          all.stream()
              .filter(entry -> entry.getFolder() && names.isClaimed(entry.getPath()))
              .toList();
      List<FileInfo> folders = own.isEmpty() ? all : own;
      for (int tries = 0; tries < 10 && !folders.isEmpty(); tries++) {
        FileInfo folder = folders.get(random.nextInt(folders.size()));
        if (!folder.getFolder()) {
          continue;
        }
        List<FileInfo> entries = client.list(folder.getPath(), "", 0, CALL).getEntriesList();
        if (!entries.isEmpty() && entries.stream().allMatch(FileInfo::getFolder)) {
          entries =
              client
                  .list(entries.get(random.nextInt(entries.size())).getPath(), "", 0, CALL)
                  .getEntriesList();
        }
        List<FileInfo> files = entries.stream().filter(f -> f.getLength() > 0).toList();
        ChosenChunk chunk =
            files.isEmpty() ? null : chooseHolder(client, files.get(random.nextInt(files.size())));
        if (chunk != null) {
          return chunk;
        }
      }
      throw new NoValueException("there is no file with several intact copies");
    } catch (StoreException e) {
      throw new NoValueException(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Chooses a replica of the first chunk, if another running node has an intact one, too. No store
   * survives the loss of all replicas.
   */
  private @Nullable ChosenChunk chooseHolder(StoreClient client, FileInfo file)
      throws InterruptedException {
    List<ChunkRef> chunks = client.manifest(file.getPath(), CALL).getManifest().getChunksList();
    List<String> sound = chunks.isEmpty() ? List.of() : sound(chunks.get(0));
    if (chunks.isEmpty() || sound.size() <= Redundancy.of(chunks.get(0)).needed()) {
      return null;
    }
    return new ChosenChunk(
        file.getPath(), chunks.get(0).getId(), sound.get(random.nextInt(sound.size())));
  }

  private List<String> sound(ChunkRef chunk) {

    return cluster.view().running().stream()
        .filter(n -> chunk.getReplicasList().contains(n.id().name()))
        .filter(n -> isSound(n.id(), ChunkRefs.idOn(chunk, n.id().name())))
        .map(n -> n.id().name())
        .toList();
  }

  private boolean isSound(NodeId node, ChunkId id) {
    StatChunksRequest request = StatChunksRequest.newBuilder().addIds(id).build();
    try {
      return cluster.calls().chunks(node).stat(request).getStatesList().stream()
          .anyMatch(s -> s.getCondition() == ChunkState.Condition.STORED);
    } catch (StatusRuntimeException unreachable) {
      return false;
    }
  }
}
