// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import sandstore.lab.step.Bookkeeping;
import sandstore.lab.step.NextSteps;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.RpcHeld;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.network.MessageWords;
import sandstore.shell.view.sequence.SequenceRow.Kind;
import sandstore.shell.view.sequence.SequenceRow.Weight;

/** The rows of the messages that wait for a command or for the cluster's clock. Pure. */
final class HeldRows {
  private HeldRows() {}

  /**
   * With a stopped or slow clock they are in the order of the steps. Those that are no step, such
   * as heartbeats that change nothing, come last.
   */
  static List<SequenceRow> of(
      ClusterView view, long nowNanos, Bookkeeping bookkeeping, ChunkWrites writes) {
    if (view.heldMessages().held().isEmpty()) {
      return List.of();
    }
    Set<Held> all = new LinkedHashSet<>();
    if (!view.clock().isNormal()) {
      all.addAll(bookkeeping.inOrder(NextSteps.of(view, nowNanos), view).messages());
    }
    all.addAll(NextSteps.byReceiver(view.heldMessages().held()));
    return all.stream().map(held -> row(held, view, bookkeeping, writes)).toList();
  }

  private static SequenceRow row(
      Held held, ClusterView view, Bookkeeping bookkeeping, ChunkWrites writes) {
    RpcHeld message = held.message();
    boolean routine = message.getRoutine() || bookkeeping.includes(held, view);
    Hop hop =
        new Hop(
            new Selection.OfHeld(held.id()),
            held.from().name(),
            held.to().name(),
            "",
            routine ? Ink.DIM : Ink.WARN,
            Hop.Fate.HELD,
            Hop.UNKNOWN,
            Hop.UNKNOWN,
            held.id()
                + (message.getForClock() ? " is on its way: " : " is held: ")
                + MessageWords.sentence(message));
    long entries = message.getReply() ? 0 : message.getDetail().getEntries();
    return SequenceRow.of(
            message.getReply() ? Kind.REPLY : Kind.REQUEST,
            MessageWords.held(held, bookkeeping, view),
            Long.MAX_VALUE,
            hop)
        .with(routine ? Weight.BACKGROUND : Weight.MAIN)
        .about(
            message.getKind().equals("WriteChunk") ? writes.fileFor(message.getTo()) : "",
            entries == 0 ? 0 : message.getDetail().getPreviousIndex() + entries);
  }
}
