// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.members;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.LogTerms;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.ForcedConfiguration;
import sandstore.proto.InspectResponse;
import sandstore.wire.NodeId;

/**
 * What a forced recovery would keep and lose.
 *
 * @param source the survivor with the most up-to-date log
 * @param log what that log holds
 * @param quarantined the lost nodes whose chunks are kept, because only their metadata is bad
 * @param term above each term that the lab or a survivor knows
 * @param usedIndex the highest log index that the lab or a survivor knows
 * @param lostEntries the entries that the lab saw committed, and that the source lacks
 * @param lostPaths the files that these entries changed, as far as the lab still has the events
 */
public record RecoveryPlan(
    NodeId source,
    InspectResponse log,
    List<NodeId> survivors,
    List<NodeId> lost,
    List<NodeId> quarantined,
    long term,
    long usedIndex,
    long lostEntries,
    List<String> lostPaths) {

  /** Chooses the source as an election would (Raft, section 5.4.1). Pure. */
  public static RecoveryPlan of(
      SortedMap<NodeId, InspectResponse> logs,
      List<NodeId> lost,
      List<NodeId> quarantined,
      ClusterView view,
      List<LabEvent> events) {
    var best =
        Collections.max(
            logs.entrySet(),
            Map.Entry.comparingByValue(
                Comparator.comparingLong(InspectResponse::getLastTerm)
                    .thenComparingLong(InspectResponse::getLastIndex)));
    long term =
        logs.values().stream().mapToLong(InspectResponse::getTerm).reduce(view.term(), Math::max);
    long used =
        view.nodes().values().stream()
            .mapToLong(NodeView::lastIndex)
            .reduce(best.getValue().getLastIndex(), Math::max);
    NodeView furthest =
        Collections.max(view.nodes().values(), Comparator.comparingLong(NodeView::commitIndex));
    long common = commonPrefix(view.node(best.getKey()).orElseThrow(), furthest);
    List<String> paths =
        events.stream().flatMap(e -> changedAfter(common, e.event())).distinct().toList();
    return new RecoveryPlan(
        best.getKey(),
        best.getValue(),
        List.copyOf(logs.keySet()),
        lost,
        quarantined,
        term + 1,
        used,
        Math.max(0, furthest.commitIndex() - common),
        paths);
  }

  /**
   * The last index up to which both logs are known to be equal. A deposed leader has a tail of its
   * own.
   */
  private static long commonPrefix(NodeView source, NodeView other) {
    long index = Math.min(source.lastIndex(), other.lastIndex());
    while (index > source.commitIndex()
        && LogTerms.termAt(source.terms(), index) != LogTerms.termAt(other.terms(), index)) {
      index--;
    }
    return index;
  }

  private static Stream<String> changedAfter(long index, Event event) {
    if (event.getFileCommitted().getIndex() > index) {
      return Stream.of(event.getFileCommitted().getPath());
    }
    if (event.getFileRemoved().getIndex() > index) {
      return Stream.of(event.getFileRemoved().getPath());
    }
    return event.getFileRenamed().getIndex() > index
        ? Stream.of(event.getFileRenamed().getFrom(), event.getFileRenamed().getTo())
        : Stream.empty();
  }

  /** The first files of the log whose chunks the survivors and the quarantined nodes lack. */
  public List<String> unreadable() {
    return log.getExposed().getFilesList().stream()
        .filter(file -> file.getUnavailable())
        .map(file -> file.getPath())
        .toList();
  }

  /** Retires each other member that the log knows, and each lost founder that never registered. */
  public ForcedConfiguration configuration() {
    Map<NodeId, Long> generations = new TreeMap<>();
    lost.forEach(node -> generations.put(node, 1L));
    log.getMembersList()
        .forEach(member -> generations.put(new NodeId(member.getNode()), member.getGeneration()));
    survivors.forEach(generations::remove);
    var forced = ForcedConfiguration.newBuilder().setTerm(term).setUsedIndex(usedIndex);
    generations.forEach((node, generation) ->
        forced.addLostBuilder().setNode(node.name()).setGeneration(generation));
    return forced.build();
  }
}
