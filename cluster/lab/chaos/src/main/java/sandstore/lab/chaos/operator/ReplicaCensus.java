// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.operator;

import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultimap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import sandstore.proto.ChunkRef;
import sandstore.proto.Consistency;
import sandstore.proto.FileHistory;
import sandstore.proto.ListedVersion;
import sandstore.proto.Manifest;
import sandstore.proto.ManifestRequest;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.PackedChunkList;

/**
 * What a cluster holds and says at one moment.
 *
 * @param members by name
 * @param histories the current, older and safe versions of each path
 * @param files the chunks of the current version of each path
 * @param chunks those of all versions
 * @param copies the cluster's number, as {@code status} shows it
 * @param promise what {@code status} says that all data survives; empty if it says nothing
 * @param drained the nodes that {@code status} offers for removal
 * @param hasHiddenDamage whether a live node has a damaged replica that it has not read yet
 */
public record ReplicaCensus(
    SortedMap<String, Member> members,
    List<FileHistory> histories,
    SortedMap<String, List<ChunkKey>> files,
    SortedMap<ChunkKey, Chunk> chunks,
    int copies,
    Optional<FaultTolerance> promise,
    Set<String> drained,
    boolean hasHiddenDamage) {
  /**
   * One node.
   *
   * @param stays whether it stores chunks, and is not draining
   */
  public record Member(String zone, boolean alive, boolean stays) {}

  /**
   * One chunk.
   *
   * @param owner a version that has it, for messages
   * @param sound the sound replicas on the disk of each member, listed or not: 0 for a copy, or the
   *     numbers of fragments
   */
  public record Chunk(String owner, ChunkRef ref, SetMultimap<String, Integer> sound) {
    /** Only the sound replicas that the metadata lists. */
    SetMultimap<String, Integer> listed() {
      return Multimaps.filterEntries(
          sound,
          held ->
              ref.getReplicasList().contains(held.getKey())
                  && ChunkRefs.idOn(ref, held.getKey()).getFragment() == held.getValue());
    }

    @Override
    public String toString() {
      return "%s, chunk %s (listed on %s, sound on %s)"
          .formatted(owner, ref.getId().getIndex(), ref.getReplicasList(), sound);
    }
  }

  /** Collects the versions and chunks of a census. */
  public static final class Builder {
    private final List<FileHistory> histories = new ArrayList<>();
    private final SortedMap<String, List<ChunkKey>> files = new TreeMap<>();
    private final SortedMap<ChunkKey, Chunk> chunks = new TreeMap<>();

    /** Adds the versions of one path. The function gets a request, and returns its manifest. */
    public void add(FileHistory history, Function<ManifestRequest, Manifest> manifests) {
      histories.add(history);
      for (ListedVersion version : versions(history)) {
        long number = version.getInfo().getVersion();
        var request =
            ManifestRequest.newBuilder()
                .setPath(history.getPath())
                .setVersion(number)
                .setAllForms(true)
                .setKnowsShifts(true)
                .setConsistency(Consistency.STALE);
        Manifest file = manifests.apply(request.build());
        List<ChunkRef> refs =
            PackedChunkList.plainOrPacked(
                file.getChunksList(),
                file.getPacked(),
                file.getInfo().getChunkSize(),
                file.getInfo().getLength());
        refs.forEach(ref ->
            chunks.putIfAbsent(
                ChunkKey.of(ref.getId()),
                new Chunk(history.getPath() + " version " + number, ref, TreeMultimap.create())));
        if (version.getCurrent()) {
          files.put(history.getPath(), refs.stream().map(ref -> ChunkKey.of(ref.getId())).toList());
        }
      }
    }

    /** The chunks so far. The caller adds their sound replicas. */
    public Collection<Chunk> chunks() {
      return chunks.values();
    }

    /** The arguments are the other components of the census. */
    public ReplicaCensus build(
        SortedMap<String, Member> members,
        int copies,
        Optional<FaultTolerance> promise,
        Set<String> drained,
        boolean hasHiddenDamage) {
      return new ReplicaCensus(
          members, histories, files, chunks, copies, promise, drained, hasHiddenDamage);
    }
  }

  /** The versions of a path, with the safe one. */
  static List<ListedVersion> versions(FileHistory history) {
    List<ListedVersion> all = new ArrayList<>(history.getVersionsList());
    if (history.hasSafe()) {
      all.add(ListedVersion.newBuilder().setInfo(history.getSafe()).build());
    }
    return all;
  }
}
