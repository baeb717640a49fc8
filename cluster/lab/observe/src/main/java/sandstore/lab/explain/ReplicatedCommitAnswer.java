package sandstore.lab.explain;

import static sandstore.lab.explain.EventStory.by;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.ReplicatorMoved;
import sandstore.wire.NodeId;

/** A primary commits an entry when every in-sync backup has it. */
final class ReplicatedCommitAnswer {
  private ReplicatedCommitAnswer() {}

  /** Explains an entry that the primary has in its log but has not reported as committed. */
  static Explanation explain(EntryHolders entry, NodeView primary) {
    EventStory story = entry.story();
    List<NodeId> inSync = inSync(primary);
    List<NodeId> have = entry.holders(story.view().nodes().keySet(), entry.termAt(primary));
    entry.cite(have);
    List<String> away = new ArrayList<>();
    for (NodeId backup : inSync) {
      if (!have.contains(backup)) {
        story.citeNewest(by(primary.id(), e -> reportsInSync(e, backup)));
        away.add(backup + " " + entry.whyMissing(backup, primary.id()));
      }
    }
    return story.answer(
        entry.counted(have)
            + (away.isEmpty()
                ? ", and no other node is in sync; " + entry.whyNotCounted(primary.id())
                : ", and a primary waits for all that are in sync: " + String.join("; ", away)));
  }

  private static List<NodeId> inSync(NodeView primary) {
    return primary.replicators().entrySet().stream()
        .filter(e -> e.getValue().state().equals(NodeView.Replicator.IN_SYNC))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private static boolean reportsInSync(Event e, NodeId backup) {
    return isOf(e.getReplicatorMoved(), backup)
        || e.getNodeState().getReplicatorsList().stream().anyMatch(r -> isOf(r, backup));
  }

  private static boolean isOf(ReplicatorMoved moved, NodeId backup) {
    return moved.getPeer().equals(backup.name())
        && moved.getState().equals(NodeView.Replicator.IN_SYNC);
  }
}
