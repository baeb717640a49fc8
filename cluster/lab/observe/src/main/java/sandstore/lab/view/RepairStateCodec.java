package sandstore.lab.view;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import sandstore.proto.AwaitedPicture;
import sandstore.proto.UpkeepPicture;
import sandstore.proto.Work;
import sandstore.proto.WorkPicture;
import sandstore.wire.NodeId;

/** Converts a {@link RepairState} to a message and back, without loss. */
final class RepairStateCodec {
  private RepairStateCodec() {}

  static UpkeepPicture of(RepairState state) {
    UpkeepPicture.Builder picture =
        UpkeepPicture.newBuilder().setDrainingIndex(state.drainingIndex());
    state.works().values().forEach(w -> picture.addWorks(of(w)));
    state.orphans().forEach((node, chunks) -> picture.putOrphans(node.name(), chunks));
    state.draining().forEach(n -> picture.addDraining(n.name()));
    state.drained().forEach(n -> picture.addDrained(n.name()));
    if (state.awaited().isPresent()) {
      RepairState.GracePeriod a = state.awaited().get();
      var awaited = picture.getAwaitedBuilder().setBy(a.by().name()).setChunks(a.chunks());
      awaited.addAllNodes(NodeId.names(a.nodes())).setUntilNanos(a.untilNanos());
    }
    state
        .health()
        .tolerance()
        .ifPresent(t -> picture.getToleranceBuilder().setNodes(t.nodes()).setZones(t.zones()));
    state.health().recent().ifPresent(picture::setRecent);
    return picture
        .setBlocked(state.health().blocked())
        .setRisks(state.health().risks())
        .setCopies(state.health().copies())
        .build();
  }

  private static WorkPicture of(RepairState.Work work) {
    return WorkPicture.newBuilder()
        .setBy(work.by().name())
        .setName(work.what())
        .setEnded(work.ended())
        .setWork(
            Work.newBuilder()
                .setDone(work.done())
                .setTotal(work.total())
                .setBytesDone(work.bytesDone())
                .setBytesTotal(work.bytesTotal())
                .setBytesPerSecond(work.bytesPerSecond())
                .setFinished(work.finished())
                .setProblems(work.problems())
                .setProblem(work.problem()))
        .build();
  }

  static RepairState decode(UpkeepPicture picture) {
    SortedMap<String, RepairState.Work> works = new TreeMap<>();
    picture.getWorksList().forEach(w -> works.put(w.getName(), work(w)));
    SortedMap<NodeId, Long> orphans = new TreeMap<>();
    picture.getOrphansMap().forEach((node, chunks) -> orphans.put(new NodeId(node), chunks));
    return new RepairState(
        TreePMap.fromSortedMap(works),
        TreePMap.fromSortedMap(orphans),
        TreePSet.from(NodeDraft.names(picture.getDrainingList())),
        TreePSet.from(NodeDraft.names(picture.getDrainedList())),
        picture.getDrainingIndex(),
        picture.hasAwaited() ? Optional.of(awaited(picture.getAwaited())) : Optional.empty(),
        RepairState.ChunkHealth.of(
                picture.hasTolerance() ? picture.getTolerance() : null,
                picture.getBlocked(),
                picture.getRisks(),
                picture.getCopies())
            .withRecent(picture.hasRecent() ? Optional.of(picture.getRecent()) : Optional.empty()));
  }

  private static RepairState.GracePeriod awaited(AwaitedPicture picture) {
    return new RepairState.GracePeriod(
        new NodeId(picture.getBy()),
        NodeDraft.names(picture.getNodesList()),
        picture.getChunks(),
        picture.getUntilNanos());
  }

  private static RepairState.Work work(WorkPicture picture) {
    NodeId by = new NodeId(picture.getBy());
    return RepairState.Work.of(by, picture.getName(), picture.getWork(), picture.getEnded());
  }
}
