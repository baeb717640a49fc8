// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.LabEvent;
import sandstore.lab.step.Bookkeeping;
import sandstore.lab.step.NextSteps;
import sandstore.lab.view.ClusterView;
import sandstore.proto.CopyReason;
import sandstore.proto.Event;

/** Turns the events of a cluster into a {@link Sequence}. Not thread-safe. */
final class SequenceLog {
  private static final int KEPT_FILES = 400;
  private static final Pattern USES = Pattern.compile("put|append|get.*");

  /** The end of the past has at least so many rows. */
  private static final int END_ROWS = 48;

  /**
   * The last thing that was done with a file.
   *
   * @param moved whether the leader has moved its chunks; otherwise a client wrote or read it
   */
  private record FileUse(long since, boolean moved) {}

  private final RowStore store;
  private final CallLog calls;
  private final ChunkWrites writes;
  private final ChunkReads reads;
  private final NetworkNotes network;
  private final CommitNotes commits;
  private final Bookkeeping bookkeeping = new Bookkeeping();
  private final Map<String, FileUse> files = new LinkedHashMap<>();
  private LineStates lines = LineStates.NONE;
  private @Nullable Sequence last;
  private long lastChanges;
  private boolean lastIsWhole;

  /**
   * Begins with no rows.
   *
   * @param capacity it keeps so many calls and notes
   * @param withRoutine whether heartbeats and other routine messages get rows
   */
  SequenceLog(int capacity, boolean withRoutine) {
    store = new RowStore(capacity);
    calls = new CallLog(store, withRoutine);
    writes = new ChunkWrites(store, calls);
    reads = new ChunkReads(store, calls);
    network = new NetworkNotes(store);
    commits = new CommitNotes(store, calls);
  }

  void add(LabEvent at) {
    bookkeeping.add(at);
    calls.add(at);
    writes.add(at);
    reads.add(at);
    network.add(at);
    lines = lines.after(at);
    use(at);
    commits.add(at, lines);
    if (LineNotes.includes(at.event())) {
      store.put(List.of(at.order()), () -> LineNotes.of(at).stream().toList());
    }
  }

  private void use(LabEvent at) {
    Event event = at.event();
    if (event.hasOperationInvoked()
        && USES.matcher(event.getOperationInvoked().getKind()).matches()) {
      RowStore.remember(
          files,
          event.getOperationInvoked().getPath(),
          new FileUse(Hop.time(at), false),
          KEPT_FILES);
    } else if (event.getChunkStored().getReason().getTask() != CopyReason.Task.REPAIR) {
      FileUse before = files.get(event.getPath());
      if (before == null || !before.moved()) {
        RowStore.remember(files, event.getPath(), new FileUse(Hop.time(at) - 1, true), KEPT_FILES);
      }
    }
  }

  /** Grows with each change of the rows, but for the held messages. */
  long changes() {
    return store.changes();
  }

  /** What can happen next, in the order in which the key N takes the steps. */
  NextSteps steps(ClusterView view, long nowNanos) {
    return bookkeeping.inOrder(NextSteps.of(view, nowNanos), view);
  }

  /**
   * The diagram now. The rows of the past are computed only after they have changed.
   *
   * @param whole otherwise the end of the past is enough, which is much less work under load
   */
  Sequence sequence(ClusterView view, long nowNanos, boolean whole) {
    if (last == null || lastChanges != store.changes() || (whole && !lastIsWhole)) {
      int newest = whole ? store.size() : END_ROWS + END_ROWS / 4;
      List<SequenceRow> past = RowFolding.fold(store.rows(newest), view.clock());
      while (past.size() < END_ROWS && newest < store.size()) {
        newest *= 2;
        past = RowFolding.fold(store.rows(newest), view.clock());
      }
      lastIsWhole = newest >= store.size();
      Map<String, Long> since = new HashMap<>();
      files.forEach((file, use) -> since.put(file, use.since()));
      last =
          new Sequence(
              past,
              List.of(),
              calls.heartbeats(),
              lines,
              since,
              network.cutAt(),
              calls.sampledAt(),
              view.clock());
      lastChanges = store.changes();
    }
    return new Sequence(
        last.past(),
        HeldRows.of(view, nowNanos, bookkeeping, writes),
        last.heartbeats(),
        lines,
        last.fileUses(),
        last.cutAt(),
        calls.sampledAt(),
        view.clock());
  }
}
