// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sandstore.lab.event.LabEvent;
import sandstore.proto.Event;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.network.MessageWords;
import sandstore.shell.view.sequence.SequenceRow.Kind;

/**
 * The rows for a leader's commits of users' entries. The logs show when other nodes learn of them.
 * Not thread-safe.
 *
 * <p>A node reports a commit some milliseconds late. So its time is narrowed by messages: it was
 * after the first follower had confirmed the entry, and before the client got its reply.
 */
final class CommitNotes {
  private static final int KEPT = 200;

  private record LeaderEntry(String leader, long index) {}

  private final RowStore store;
  private final CallLog calls;
  private final Map<String, Long> commitIndexes = new HashMap<>();
  private final Map<LeaderEntry, LabEvent> commits = new LinkedHashMap<>();
  private final Map<LeaderEntry, Long> confirmed = new LinkedHashMap<>();
  private final Map<LeaderEntry, Long> replied = new LinkedHashMap<>();

  CommitNotes(RowStore store, CallLog calls) {
    this.store = store;
    this.calls = calls;
  }

  void add(LabEvent at, LineStates lines) {
    Event event = at.event();
    switch (event.getKindCase()) {
      case COMMIT_ADVANCED -> {
        long to = event.getCommitAdvanced().getTo();
        Long before = commitIndexes.put(event.getNode(), to);
        if (lines.at(event.getNode(), Hop.time(at)) == LineStates.State.LEADS
            && !calls.isBookkeeping(before == null ? to - 1 : before, to)) {
          RowStore.remember(commits, new LeaderEntry(event.getNode(), to), at, KEPT);
          put(new LeaderEntry(event.getNode(), to));
        }
      }
      case RPC_ANSWERED ->
          calls
              .of(event)
              .filter(one -> one.entry() > 0 && !MessageWords.isRefusal(one.call))
              .map(one -> new LeaderEntry(event.getNode(), one.entry()))
              .filter(entry -> !confirmed.containsKey(entry))
              .ifPresent(entry -> RowStore.remember(confirmed, entry, Hop.time(at), KEPT));
      case OPERATION_OK ->
          calls
              .lastWrite(event.getNode(), event.getOperationOk())
              .ifPresent(reply -> {
                LeaderEntry entry =
                    new LeaderEntry(
                        reply.event().getRpcAnswered().getTo(), event.getOperationOk().getIndex());
                RowStore.remember(replied, entry, Hop.time(reply), KEPT);
                put(entry);
              });
      default -> {}
    }
  }

  private void put(LeaderEntry entry) {
    LabEvent at = commits.get(entry);
    if (at == null) {
      return;
    }
    long came = Math.min(Hop.time(at), replied.getOrDefault(entry, Long.MAX_VALUE) - 1);
    long left = Math.min(came, confirmed.getOrDefault(entry, Hop.UNKNOWN));
    String words = Sign.YES.before("commit " + entry.index());
    store.put(
        at,
        () ->
            List.of(
                SequenceRow.of(
                    Kind.NOTE,
                    words,
                    came,
                    Hop.arrived(at, entry.leader(), entry.leader(), left, came)
                        .saying(words, Sign.YES.ink()))));
  }
}
