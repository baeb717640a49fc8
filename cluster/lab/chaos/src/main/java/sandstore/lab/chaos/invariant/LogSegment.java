// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.TermRun;
import sandstore.wire.NodeId;

/**
 * A part of one node's Raft log, as an event shows it. It was in that log at some moment, so it
 * stays valid evidence when the events of different nodes arrive out of order.
 *
 * @param runs the terms of the entries, ascending; the first run may have begun earlier
 * @param order the number of the event
 */
record LogSegment(String node, List<TermRun> runs, long order) {
  /** The segment that ends with the entries of this event; empty if the event shows no entries. */
  static Optional<LogSegment> of(LabEvent event, ClusterView before) {
    Event e = event.event();
    List<TermRun> runs = new ArrayList<>();
    if (e.hasNodeState()) {
      runs.addAll(e.getNodeState().getTermsList());
    } else if (e.hasEntriesAppended()) {
      long first = e.getEntriesAppended().getFirst();
      logBefore(e, before)
          .filter(log -> log.lastIndex() >= first - 1)
          .ifPresent(
              log -> log.terms().stream().filter(run -> run.getFirst() < first).forEach(runs::add));
      for (TermRun run : e.getEntriesAppended().getTermsList()) {
        if (runs.isEmpty() || runs.get(runs.size() - 1).getTerm() != run.getTerm()) {
          runs.add(run);
        }
      }
    }
    return runs.isEmpty()
        ? Optional.empty()
        : Optional.of(new LogSegment(e.getNode(), runs, event.order()));
  }

  /**
   * The reporting node just before the event; empty if the view does not have that state. After a
   * start, the view still has the log of the earlier process, which a wipe may have deleted. Before
   * a replayed event, it has a later state.
   */
  static Optional<NodeView> logBefore(Event event, ClusterView before) {
    return before
        .node(new NodeId(event.getNode()))
        .filter(node -> node.known() && !event.getRetold())
        .filter(node ->
            node.incarnation() == event.getIncarnation() && node.sequence() < event.getSequence());
  }
}
