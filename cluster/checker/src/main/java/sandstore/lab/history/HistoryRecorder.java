package sandstore.lab.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.proto.Event;
import sandstore.proto.OperationInvoked;

/**
 * Records file operations and faults since {@code up}. The operations of the lab's client and the
 * faults arrive as events. Workloads write to the {@link #clientLog}. Both use the monotonic clock
 * of this process, in nanoseconds. Thread-safe.
 */
public final class HistoryRecorder {
  /** The recorder drops later operations, and adds a remark to the history. */
  static final int MAX_OPERATIONS = 200_000;

  private final List<EventPair> pairs = new ArrayList<>();
  private final Map<Long, Integer> pendingIndexById = new HashMap<>();
  private final FaultPeriods faultPeriods = new FaultPeriods();
  private final ClientLog clientLog = new ClientLog();
  private final Set<String> unrecorded = new HashSet<>();
  private long leftOut;

  /** The events of one operation. The answer is empty while the operation is pending. */
  record EventPair(Event call, Event answer) {}

  /** The log for workloads, whose operations are too many to be events. */
  public ClientLog clientLog() {
    return clientLog;
  }

  /** Records the next event. */
  public synchronized void accept(Event e) {
    switch (e.getKindCase()) {
      case OPERATION_INVOKED -> {
        if (pairs.size() < MAX_OPERATIONS) {
          pendingIndexById.put(e.getOperationInvoked().getId(), pairs.size());
          pairs.add(new EventPair(e, Event.getDefaultInstance()));
        } else {
          leftOut++;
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

  /** The top-level names of copies and restores that did not report which content they wrote. */
  private Set<String> unknownContents() {
    Set<String> names = new HashSet<>();
    for (EventPair pair : pairs) {
      OperationInvoked call = pair.call().getOperationInvoked();
      boolean reported =
          pair.answer().hasOperationFailed() || pair.answer().getOperationOk().getEtag() != 0;
      if (!reported && Set.of("copy", "restore").contains(call.getKind())) {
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
      remarks.add("left out: " + what + ", and the top-level files and folders that they changed");
    }
  }

  private void complete(long id, Event e) {
    Integer index = pendingIndexById.remove(id);
    if (index != null) {
      pairs.set(index, new EventPair(pairs.get(index).call(), e));
    }
  }

  /** The history so far, with one register for each path. */
  public synchronized History history() {
    FileOperations operations = new FileOperations(pairs);
    List<String> remarks = new ArrayList<>(operations.remarks());
    List<Operation> all = new ArrayList<>(operations.all());
    all.addAll(clientLog.operations());
    if (all.removeIf(o -> clientLog.isUnrecorded(o.key()))) {
      remarks.add("left out: operations on files that a workload changes outside the history");
    }
    remove(unrecorded, all, remarks, "HTTP requests");
    remove(
        unknownContents(), all, remarks, "restored folders, copies and restores without an answer");
    all.sort(Comparator.comparingLong(Operation::invoked));
    for (int i = 0; i < all.size(); i++) {
      all.set(i, all.get(i).numbered(i + 1));
    }
    if (leftOut > 0) {
      remarks.add("the first " + MAX_OPERATIONS + " operations only; " + leftOut + " came later");
    }
    if (clientLog.leftOut() > 0) {
      remarks.add("workloads did " + clientLog.leftOut() + " more operations, which were not kept");
    }
    return new History(all, faultPeriods.periods(), remarks);
  }
}
