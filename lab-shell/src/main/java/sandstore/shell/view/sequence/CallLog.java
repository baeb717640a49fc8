// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.ReportedCall;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.step.Bookkeeping;
import sandstore.proto.EntriesAppended;
import sandstore.proto.EntrySummary;
import sandstore.proto.Event;
import sandstore.proto.OperationInvoked;
import sandstore.proto.OperationOk;
import sandstore.proto.RpcDetail;
import sandstore.shell.view.network.MessageWords;
import sandstore.shell.view.network.RpcCall;
import sandstore.shell.view.sequence.SequenceRow.Kind;
import sandstore.shell.view.sequence.SequenceRow.Weight;
import sandstore.wire.NodeId;
import sandstore.wire.events.BookkeepingEntries;
import sandstore.wire.rpc.RpcKinds;

/** Joins the events of calls, and decides which calls are routine. Not thread-safe. */
final class CallLog {
  private static final int KEPT = 1_000;

  /** A later event can change what is known about so many of the newest calls. */
  private static final int RECENT = 64;

  /** Beside the lookups and reports of {@link Bookkeeping}. */
  private static final Set<String> CHECKS = Set.of("StatChunks", "ListChunks", "Vouch");

  private static final Set<String> WRITES = Set.of("Propose", "CommitFile");

  private record LinkEnds(String from, String to) {}

  private record OperationKey(String client, long id) {}

  private final RowStore store;
  private final boolean withRoutine;
  private final Map<ReportedCall, DrawnCall> calls = new LinkedHashMap<>();

  /** Heartbeats are so many that they would push a held call out of the other map. */
  private final Map<ReportedCall, DrawnCall> heartbeatCalls = new LinkedHashMap<>();

  private final List<DrawnCall> recent = new ArrayList<>();
  private final Map<LinkEnds, DrawnCall> heartbeats = new LinkedHashMap<>();
  private final Map<OperationKey, OperationInvoked> operations = new LinkedHashMap<>();
  private final Map<OperationKey, DrawnCall> lastWrites = new LinkedHashMap<>();
  private final BookkeepingEntries bookkeeping = new BookkeepingEntries();
  private long sampledAt = Long.MIN_VALUE;

  CallLog(RowStore store, boolean withRoutine) {
    this.store = store;
    this.withRoutine = withRoutine;
  }

  void add(LabEvent at) {
    Event event = at.event();
    if (event.getRpcSent().getLikeIt() > 0
        && (withRoutine || !isRoutine(event.getRpcSent().getKind()))) {
      sampledAt = Math.max(sampledAt, Hop.time(at));
    }
    switch (event.getKindCase()) {
      // A restarted node numbers its calls from the beginning.
      case NODE_SPAWNED ->
          Iterables.removeIf(
              Iterables.concat(calls.keySet(), heartbeatCalls.keySet()),
              call -> call.from().equals(event.getNodeSpawned().getNode()));
      case ENTRIES_APPENDED -> appended(event.getEntriesAppended());
      case VOTE_CAST ->
          newest(event.getVoteCast().getCandidate(), event.getNode(), "RequestVote", any -> true)
              .ifPresent(vote -> {
                vote.decided = Hop.time(at);
                store.changed(vote);
              });
      case OPERATION_INVOKED ->
          RowStore.remember(
              operations,
              new OperationKey(event.getNode(), event.getOperationInvoked().getId()),
              event.getOperationInvoked(),
              RECENT);
      case OPERATION_OK -> ended(event, event.getOperationOk().getId());
      case OPERATION_FAILED -> ended(event, event.getOperationFailed().getId());
      case OPERATION_UNKNOWN -> ended(event, event.getOperationUnknown().getId());
      default -> ReportedCall.of(event).filter(CallLog::isOne).ifPresent(call -> add(at, call));
    }
  }

  /** A summary of several calls has no id. No fault affects the lab's own calls. */
  private static boolean isOne(ReportedCall call) {
    return call.id() != 0
        && !call.from().equals(call.to())
        && !call.from().equals(NodeId.LAB.name());
  }

  private void ended(Event event, long id) {
    operations.remove(new OperationKey(event.getNode(), id));
  }

  private void appended(EntriesAppended entries) {
    bookkeeping.add(entries);
    // A node reports its entries after it has sent them.
    for (DrawnCall drawn : recent) {
      if (drawn.entry() >= entries.getFirst()
          && drawn.entry() < entries.getFirst() + entries.getSummariesCount()
          && drawn.asked().getTerm() >= newestTerm(entries)) {
        EntrySummary entry = entries.getSummaries((int) (drawn.entry() - entries.getFirst()));
        drawn.file = entry.getPathsCount() == 0 ? "" : entry.getPaths(entry.getPathsCount() - 1);
        judge(drawn);
      }
    }
  }

  private static long newestTerm(EntriesAppended entries) {
    return entries.getTermsList().stream().mapToLong(run -> run.getTerm()).max().orElse(0);
  }

  /** Whether a user has asked for none of the entries after the first index, up to the second. */
  boolean isBookkeeping(long after, long last) {
    return bookkeeping.covers(after, last);
  }

  private void add(LabEvent at, ReportedCall key) {
    DrawnCall drawn = callsLike(key).get(key);
    if (drawn == null && at.event().hasRuleApplied()) {
      return;
    }
    if (drawn == null || repeats(drawn.call, at.event())) {
      drawn = begin(at, key, drawn == null ? RpcDetail.getDefaultInstance() : drawn.asked());
    }
    drawn.call.add(at);
    if (key.kind().equals("Heartbeat") && drawn.call.fate != RpcCall.Fate.OPEN) {
      DrawnCall before = heartbeats.put(new LinkEnds(key.from(), key.to()), drawn);
      if (before == null || before.call.fate != drawn.call.fate) {
        store.changed(drawn);
      }
    }
    judge(drawn);
  }

  private Map<ReportedCall, DrawnCall> callsLike(ReportedCall call) {
    return RpcCall.isHeartbeat(call.kind()) ? heartbeatCalls : calls;
  }

  /** A duplicate has the id of its original. */
  private static boolean repeats(RpcCall call, Event event) {
    return (event.hasRpcSent() && call.sent != null)
        || (event.hasRpcReceived() && call.received != null);
  }

  private DrawnCall begin(LabEvent at, ReportedCall key, RpcDetail original) {
    DrawnCall drawn =
        new DrawnCall(new RpcCall(key.from(), key.to(), key.kind()), at.order(), original);
    RowStore.remember(callsLike(key), key, drawn, KEPT);
    if (RpcCall.isHeartbeat(key.kind())) {
      return drawn;
    }
    recent.add(drawn);
    if (recent.size() > RECENT) {
      recent.remove(0);
    }
    List<Map.Entry<OperationKey, OperationInvoked>> open =
        operations.entrySet().stream()
            .filter(one -> one.getKey().client().equals(key.from()))
            .limit(2)
            .toList();
    if (open.size() == 1) {
      OperationInvoked operation = open.get(0).getValue();
      drawn.operation = EventSentence.command(operation.getKind()) + " " + operation.getPath();
      if (WRITES.contains(key.kind())) {
        RowStore.remember(lastWrites, open.get(0).getKey(), drawn, RECENT);
      }
    }
    return drawn;
  }

  private void judge(DrawnCall drawn) {
    drawn.routine = !withRoutine && isRoutine(drawn);
    store.update(drawn);
  }

  private static boolean isRoutine(String kind) {
    return RpcCall.isHeartbeat(kind) || Bookkeeping.isLookup(kind) || CHECKS.contains(kind);
  }

  private boolean isRoutine(DrawnCall drawn) {
    RpcCall call = drawn.call;
    RpcDetail asked = drawn.asked();
    if (drawn.wasHeldByRule()) {
      return false;
    }
    if (isRoutine(call.kind) || call.answered.getOpensSession()) {
      return true;
    }
    // A refusal begins the repair of a log, whatever the entries are.
    return RpcKinds.carriesEntries(call.kind)
        && !(call.fate == RpcCall.Fate.ANSWERED && MessageWords.isRefusal(call))
        && bookkeeping.covers(
            asked.getPreviousIndex(), asked.getPreviousIndex() + asked.getEntries());
  }

  /** The newest call of this kind on a link that matches. */
  Optional<DrawnCall> newest(String from, String to, String kind, Predicate<DrawnCall> wanted) {
    return Lists.reverse(recent).stream()
        .filter(one -> one.call.kind.equals(kind))
        .filter(one -> one.call.from.equals(from) && one.call.to.equals(to))
        .filter(wanted)
        .findFirst();
  }

  /** The reply that has ended a write, if the call is known to belong to that operation. */
  Optional<LabEvent> lastWrite(String client, OperationOk write) {
    return Optional.ofNullable(lastWrites.get(new OperationKey(client, write.getId())))
        .map(one -> one.call.ended)
        .filter(ended -> ended.event().hasRpcAnswered());
  }

  /** When a process last left calls unreported that would have rows. */
  long sampledAt() {
    return sampledAt;
  }

  /** The call that an event is about, if it is known. */
  Optional<DrawnCall> of(Event event) {
    return ReportedCall.of(event).map(calls::get);
  }

  /** The last heartbeat of each link, with its reply. */
  List<SequenceRow> heartbeats() {
    return heartbeats.values().stream()
        .flatMap(beat -> beat.rows().stream())
        .map(row ->
            row.named(row.kind(), row.kind() == Kind.REPLY ? "heartbeat" : "heartbeats")
                .with(Weight.BACKGROUND))
        .toList();
  }
}
