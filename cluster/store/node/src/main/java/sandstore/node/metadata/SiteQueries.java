// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.SetMultimap;
import java.util.function.Predicate;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.ExposedRequest;
import sandstore.proto.ExposedResponse;
import sandstore.proto.Lag;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ReplicaList;

/**
 * Says what the loss of a site would cost, or has cost. It changes nothing.
 *
 * @param faulty the replicas that are known to be damaged or missing, by whole chunk
 */
public record SiteQueries(
    Namespace namespace, SiteGroups sites, SetMultimap<ChunkKey, NodeId> faulty) {
  /** Three such lists of the longest paths fit into one message. */
  private static final int MAX_LISTED = 200;

  /** For a node that knows of no damage. */
  public SiteQueries(Namespace namespace, SiteGroups sites) {
    this(namespace, sites, ImmutableSetMultimap.of());
  }

  /** Counts the lag. It visits only the damaged chunks. The time is that of the wall clock. */
  public Lag lag(long nowMillis) {
    long chunks = namespace.replicaCounts().chunks(this::lags);
    long bytes = namespace.replicaCounts().chunkBytes(this::lags);
    for (ChunkKey key : faulty.keySet()) {
      PlacedChunk chunk = namespace.chunk(key.toProto());
      if (chunk != null) {
        long change = (lags(sound(chunk)) ? 1L : 0) - (lags(chunk.list()) ? 1 : 0);
        chunks += change;
        bytes += change * chunk.length();
      }
    }
    var ages = namespace.lagging.ages();
    return Lag.newBuilder()
        .setChunks(chunks)
        .setBytes(bytes)
        .setSeconds(
            chunks == 0 || ages.isEmpty() ? 0 : Math.max(0, nowMillis - ages.firstKey()) / 1000)
        .build();
  }

  /** A lost chunk does not lag, because it will never reach a second site. */
  private boolean lags(ReplicaList list) {
    return list.lags(sites) && list.count(node -> true) >= list.redundancy().needed();
  }

  /**
   * Finds the files that lag or cannot be read. If the store has such a chunk, this visits all
   * files below the path.
   */
  public ExposedResponse.Builder exposed(ExposedRequest request, long nowMillis) {
    CheckedPath path = CheckedPath.parse(request.getPath());
    Inode top = path.isRoot() ? namespace.visibleRoot() : namespace.tree.require(path);
    Predicate<ReplicaList> unreadable =
        list ->
            list.count(node -> request.getAliveList().contains(node.name()))
                < list.redundancy().needed();
    ExposedResponse.Builder answer = ExposedResponse.newBuilder().setLag(lag(nowMillis));
    if (answer.getLag().getChunks() + namespace.replicaCounts().chunks(unreadable) + faulty.size()
        > 0) {
      FolderTree.forEachPath(path, top, (at, file) -> add(answer, at, file, unreadable));
    }
    return answer;
  }

  private void add(
      ExposedResponse.Builder answer,
      CheckedPath path,
      FileVersion file,
      Predicate<ReplicaList> unreadable) {
    boolean unavailable = hasChunk(file, unreadable);
    if (!unavailable && !hasChunk(file, list -> list.lags(sites))) {
      return;
    }
    FileVersion safe = namespace.lagging.safe(file.id());
    long safeVersion = safe == null || hasChunk(safe, unreadable) ? 0 : safe.version();
    long ofItsKind;
    if (unavailable) {
      answer
          .setUnavailableFiles(answer.getUnavailableFiles() + 1)
          .setRestorableFiles(answer.getRestorableFiles() + Long.signum(safeVersion));
      ofItsKind =
          safeVersion == 0
              ? answer.getUnavailableFiles() - answer.getRestorableFiles()
              : answer.getRestorableFiles();
    } else {
      ofItsKind = answer.getLaggingFiles() + 1;
      answer.setLaggingFiles(ofItsKind);
    }
    if (ofItsKind <= MAX_LISTED) {
      answer
          .addFilesBuilder()
          .setPath(path.toString())
          .setVersion(file.version())
          .setUnavailable(unavailable)
          .setSafeVersion(safeVersion);
    }
  }

  private boolean hasChunk(FileVersion file, Predicate<ReplicaList> which) {
    return file.chunks().stream().map(namespace.chunks::current).map(this::sound).anyMatch(which);
  }

  private ReplicaList sound(PlacedChunk chunk) {
    return (faulty.isEmpty() ? chunk : chunk.without(faulty.get(chunk.name().toKey()))).list();
  }
}
