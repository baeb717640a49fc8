package sandstore.lab.history;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import sandstore.lab.history.Operation.Outcome;

/**
 * The operations that workload clients record themselves. Moments come from {@link
 * System#nanoTime}, taken before the request leaves and after the answer arrives. Thread-safe.
 */
public final class ClientLog {
  /** The log only counts later operations. The history then ends, and says so. */
  static final int MAX_OPERATIONS = 1_000_000;

  private final List<RecordedCall> calls = new ArrayList<>();
  private final NavigableSet<String> unrecorded = new TreeSet<>();
  private final int capacity;
  private long leftOut;
  private long fullSince = Operation.NEVER;
  private long changes;

  /**
   * The log at one moment.
   *
   * @param leftOut how many later operations did not fit
   * @param fullSince when the first of those began; {@link Operation#NEVER} if there is none
   */
  record Contents(List<Operation> operations, long leftOut, long fullSince) {}

  ClientLog(int capacity) {
    this.capacity = capacity;
  }

  /** The recorder for one client, which runs one operation at a time. Not thread-safe. */
  public final class ClientRecorder {
    private final String name;
    private int generation = 1;

    private ClientRecorder(String name) {
      this.name = name;
    }

    /** The name of the client. It gets a new suffix after each unknown outcome. */
    public String client() {
      return generation == 1 ? name : name + "." + generation;
    }

    /**
     * Says that this client changes the paths with this prefix without recording it. The history
     * then leaves out what other clients read there. No prefix may begin with another one.
     */
    public void leaveOut(String prefix) {
      synchronized (ClientLog.this) {
        unrecorded.add(prefix);
      }
    }

    /**
     * Records an invocation now. Report the outcome to the returned object.
     *
     * @param arguments see {@link Operation#arguments}
     */
    public RecordedCall invoke(OperationType type, String key, HistoryValue... arguments) {
      return add(this, type, key, List.of(arguments));
    }
  }

  /** A pending operation. Its outcome is unknown until it is completed. */
  public final class RecordedCall {
    private final ClientRecorder recorder;
    private Operation operation;

    private RecordedCall(ClientRecorder lane, Operation operation) {
      this.recorder = lane;
      this.operation = operation;
    }

    /** The operation took effect. For a read, pass the values that it saw. */
    public void ok(HistoryValue... saw) {
      complete(Outcome.OK, List.of(saw));
    }

    /** A compare-and-set found another value. */
    public void mismatch() {
      complete(Outcome.MISMATCH, List.of());
    }

    /** The operation changed nothing, but its answer shows the value. Records it as a read. */
    public void completeAsRead(HistoryValue saw) {
      synchronized (ClientLog.this) {
        operation = operation.asRead(saw);
        complete(Outcome.OK, List.of(saw));
      }
    }

    /** The operation did not happen, and never will. */
    public void fail() {
      complete(Outcome.NOT, List.of());
    }

    /**
     * The outcome is unknown. The operation stays open, so the client continues under a new name.
     */
    public void unknown() {
      recorder.generation++;
    }

    private void complete(Outcome how, List<HistoryValue> saw) {
      synchronized (ClientLog.this) {
        long now = System.nanoTime();
        operation = operation.complete(how, saw, now, now);
        changes += fullSince == Operation.NEVER ? 1 : 0;
      }
    }
  }

  /** A recorder for a client. The name must be unique. */
  public ClientRecorder recorder(String name) {
    return new ClientRecorder(name);
  }

  private synchronized RecordedCall add(
      ClientRecorder lane, OperationType type, String key, List<HistoryValue> arguments) {
    long now = System.nanoTime();
    RecordedCall call =
        new RecordedCall(lane, Operation.invoke(lane.client(), type, key, arguments, now, now));
    changes += fullSince == Operation.NEVER ? 1 : 0;
    if (calls.size() < capacity) {
      calls.add(call);
    } else {
      leftOut++;
      fullSince = Math.min(fullSince, now);
    }
    return call;
  }

  /** A number that grows with each change that can alter a verdict. */
  public synchronized long changes() {
    return changes;
  }

  synchronized Contents contents() {
    return new Contents(calls.stream().map(call -> call.operation).toList(), leftOut, fullSince);
  }

  /** Whether a client changes this path without recording it. */
  synchronized boolean isUnrecorded(String path) {
    String prefix = unrecorded.floor(path);
    return prefix != null && path.startsWith(prefix);
  }
}
