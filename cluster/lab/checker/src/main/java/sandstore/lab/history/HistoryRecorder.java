package sandstore.lab.history;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Event;
import sandstore.proto.OperationInvoked;

/**
 * Records file operations and faults since {@code up}. The operations of the lab's client and the
 * faults arrive as events. Workloads write to the {@link #clientLog}. Both use the monotonic clock
 * of this process, in nanoseconds. Thread-safe.
 */
public final class HistoryRecorder {
  /** The recorder drops later operations. The history then ends, and has a gap. */
  static final int MAX_OPERATIONS = 200_000;

  private final List<EventPair> pairs = new ArrayList<>();
  private final Map<Long, Integer> pendingIndexById = new HashMap<>();
  private final FaultPeriods faultPeriods = new FaultPeriods();
  private final ClientLog clientLog;
  private final int capacity;
  private final Set<String> unrecorded = new HashSet<>();
  private long leftOut;
  private long fullSince = Operation.NEVER;

  /** The events of one operation. The answer is empty while the operation is pending. */
  record EventPair(Event call, Event answer) {}

  /** A recorder with room for 200,000 operations of the lab, and 1,000,000 of workloads. */
  public HistoryRecorder() {
    this(MAX_OPERATIONS, ClientLog.MAX_OPERATIONS);
  }

  HistoryRecorder(int labOperations, int workloadOperations) {
    this.capacity = labOperations;
    this.clientLog = new ClientLog(workloadOperations);
  }

  /** The log for workloads, whose operations are too many to be events. */
  public ClientLog clientLog() {
    return clientLog;
  }

  /** A number that grows whenever an operation is recorded, or a path is left out. */
  public synchronized long changes() {
    return clientLog.changes()
        + unrecorded.size()
        + 2L * pairs.size()
        - pendingIndexById.size()
        + leftOut;
  }

  /** Records the next event. */
  public synchronized void accept(Event e) {
    switch (e.getKindCase()) {
      case OPERATION_INVOKED -> {
        if (pairs.size() < capacity) {
          pendingIndexById.put(e.getOperationInvoked().getId(), pairs.size());
          pairs.add(new EventPair(e, Event.getDefaultInstance()));
        } else {
          leftOut++;
          fullSince = Math.min(fullSince, e.getNanos());
        }
      }
      case OPERATION_OK -> complete(e.getOperationOk().getId(), e);
      case OPERATION_FAILED -> complete(e.getOperationFailed().getId(), e);
      case OPERATION_UNKNOWN -> complete(e.getOperationUnknown().getId(), e);
      default -> faultPeriods.accept(e);
    }
  }

  /**
   * Leaves out everything below the first name of this path, because a client writes there whose
   * operations are not recorded.
   */
  public synchronized void leaveOut(String path) {
    unrecorded.add(topName(path));
  }

  private static String topName(String path) {
    int end = path.indexOf('/', 1);
    return end < 0 ? path : path.substring(0, end);
  }

  /**
   * The top-level names of copies, restores and appends that did not report which content they
   * wrote.
   */
  private static Set<String> unknownContents(List<EventPair> pairs) {
    Set<String> names = new HashSet<>();
    for (EventPair pair : pairs) {
      OperationInvoked call = pair.call().getOperationInvoked();
      boolean reported =
          pair.answer().hasOperationFailed() || pair.answer().getOperationOk().getEtag() != 0;
      // An append that keeps old chunks does not know the hash of the whole file.
      boolean unknownAppend =
          call.getKind().equals("append")
              && pair.answer().hasOperationUnknown()
              && pair.answer().getOperationUnknown().getValue().isEmpty();
      if (unknownAppend || (!reported && Set.of("copy", "restore").contains(call.getKind()))) {
        names.add(topName(call.getPath()));
      }
    }
    return names;
  }

  private static void remove(
      Set<String> names, List<Operation> all, List<String> remarks, String what) {
    for (int known = 0; known < names.size(); ) { // a rename joins two names
      known = names.size();
      all.stream()
          .filter(o -> o.is(OperationType.RENAME))
          .map(o -> List.of(topName(o.key()), topName(o.argument().text())))
          .filter(both -> !Collections.disjoint(names, both))
          .forEach(names::addAll);
    }
    if (!names.isEmpty()) {
      all.removeIf(o -> names.contains("/") || names.contains(topName(o.key())));
      remarks.add("skipped " + what + ", and the top-level files and folders that they changed");
    }
  }

  private void complete(long id, Event e) {
    Integer index = pendingIndexById.remove(id);
    if (index != null) {
      pairs.set(index, new EventPair(pairs.get(index).call(), e));
    }
  }

  /** The history so far, with one register for each path. */
  public History history() {
    List<EventPair> recorded;
    List<FaultPeriod> faults;
    Set<String> overHttp;
    ClientLog.Contents workloads;
    long dropped;
    long end;
    synchronized (this) { // only to copy, because the event feed waits for this lock
      recorded = List.copyOf(pairs);
      faults = List.copyOf(faultPeriods.periods());
      overHttp = new HashSet<>(unrecorded);
      workloads = clientLog.contents();
      dropped = leftOut + workloads.leftOut();
      end = Math.min(fullSince, workloads.fullSince());
    }
    FileOperations operations = new FileOperations(recorded);
    List<String> remarks = new ArrayList<>(operations.remarks());
    List<String> gaps = new ArrayList<>();
    List<Operation> all = new ArrayList<>(operations.all());
    if (removeEtagReads(all, workloads.operations())) {
      remarks.add("skipped reads that saw only the etag of a workload's file");
    }
    all.addAll(workloads.operations());
    if (all.removeIf(o -> clientLog.isUnrecorded(o.key()))) {
      remarks.add("skipped operations on files that a workload changes outside the history");
    }
    Set<String> unknownContents = unknownContents(recorded);
    remove(overHttp, all, remarks, "HTTP requests");
    remove(
        unknownContents, all, remarks, "restored folders, unanswered copies, restores and appends");
    if (overHttp.contains("/") || unknownContents.contains("/")) {
      gaps.add("no path could be checked, because a change of / is not in the history");
    }
    if (removeReadsOfRunningChanges(recorded, all)) {
      remarks.add("skipped reads that may have seen a change which is still running");
    }
    if (dropped > 0) {
      endAt(end, all);
      gaps.add(
          "the history is full: it ends after "
              + all.size()
              + " operations, and later ones could not be checked");
    }
    all.sort(Comparator.comparingLong(Operation::invoked));
    for (int i = 0; i < all.size(); i++) {
      all.set(i, all.get(i).numbered(i + 1));
    }
    return new History(
        all,
        faults,
        remarks,
        gaps,
        Sets.union(overHttp, unknownContents).stream().sorted().toList());
  }

  /**
   * A workload records the hash of what it writes. After an append, the metadata has no hash, and a
   * read of the etag would look like a read of another content.
   *
   * @return whether a read of the lab was removed
   */
  private static boolean removeEtagReads(List<Operation> lab, List<Operation> workloads) {
    if (lab.stream().noneMatch(FileOperations::readsOnlyEtag)) {
      return false;
    }
    Set<String> paths = workloads.stream().map(Operation::key).collect(Collectors.toSet());
    return lab.removeIf(o -> FileOperations.readsOnlyEtag(o) && paths.contains(o.key()));
  }

  /**
   * Keeps what was known at this moment. A later answer may depend on a dropped operation, and
   * would look like a violation.
   */
  private static void endAt(long moment, List<Operation> all) {
    all.removeIf(o -> o.invoked() >= moment || (o.returned() >= moment && o.readOnly()));
    all.replaceAll(o ->
        o.returned() < moment
            ? o
            : o.complete(Operation.Outcome.UNKNOWN, List.of(), Operation.NEVER, -1));
  }

  /**
   * Only its answer says what a put or append of the lab has written, or where a rename went. Until
   * then, a read of its effect would look like a violation.
   *
   * @return whether a read was removed
   */
  private static boolean removeReadsOfRunningChanges(List<EventPair> pairs, List<Operation> all) {
    Set<String> written = new HashSet<>();
    long firstRename = Operation.NEVER;
    for (EventPair pair : pairs) {
      if (pair.answer().getKindCase() == Event.KindCase.KIND_NOT_SET) {
        OperationInvoked call = pair.call().getOperationInvoked();
        switch (call.getKind()) {
          case "put", "append" -> written.add(call.getPath());
          case "rename" -> firstRename = Math.min(firstRename, pair.call().getNanos());
          default -> {}
        }
      }
    }
    Set<@Nullable HistoryValue> known = new HashSet<>(Set.of(HistoryValue.NIL));
    all.stream().filter(o -> written.contains(o.key())).forEach(o -> known.add(o.written()));
    long renaming = firstRename;
    return all.removeIf(o ->
        o.is(OperationType.READ)
            && !o.open()
            && (o.returned() > renaming
                || (written.contains(o.key()) && o.seen() != null && !known.contains(o.seen()))));
  }
}
