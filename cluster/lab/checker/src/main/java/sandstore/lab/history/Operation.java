package sandstore.lab.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One operation of one client, from its invocation to its return.
 *
 * <p>The interval is closed: two operations that share a moment are concurrent. A moment is a
 * position in one total order, such as the lines of a file. The nanosecond fields are for display;
 * the checker ignores them.
 *
 * @param number from 1, in the order of invocation
 * @param key empty if the history has only one object
 * @param arguments the value of a write, append or add; the old and new value of a compare-and-set;
 *     the target key of a rename; otherwise empty
 * @param answer the value of a read, or all elements for {@link OperationType#MEMBERS}; otherwise
 *     empty
 * @param invoked the moment of the call
 * @param returned the moment of the answer; {@link #NEVER} if there was none
 * @param startNanos the time of the call on a monotonic clock; -1 if not known
 * @param endNanos the time of the answer; -1 if not known
 */
public record Operation(
    int number,
    String client,
    OperationType type,
    String key,
    List<HistoryValue> arguments,
    Outcome outcome,
    List<HistoryValue> answer,
    long invoked,
    long returned,
    long startNanos,
    long endNanos) {
  /** The return moment of an operation without an answer. */
  public static final long NEVER = Long.MAX_VALUE;

  /** What the client knows about the result. */
  public enum Outcome {
    /** It took effect, and was answered. */
    OK,
    /** A compare-and-set ran and found another value. */
    MISMATCH,
    /** It did not take effect and never will. */
    NOT,
    /** It may have taken effect, or may do so later. */
    UNKNOWN
  }

  public Operation {
    arguments = List.copyOf(arguments);
    answer = List.copyOf(answer);
    if (returned < invoked) {
      throw new IllegalArgumentException("it ends before it begins: " + invoked + ", " + returned);
    }
  }

  /** An open operation with the number 1. */
  static Operation invoke(
      String client,
      OperationType type,
      String key,
      List<HistoryValue> arguments,
      long at,
      long nanos) {
    return new Operation(
        1, client, type, key, arguments, Outcome.UNKNOWN, List.of(), at, NEVER, nanos, -1);
  }

  /** The same operation with an answer. */
  Operation complete(Outcome result, List<HistoryValue> values, long at, long nanos) {
    return new Operation(
        number, client, type, key, arguments, result, values, invoked, at, startNanos, nanos);
  }

  /** A successful read of the value, in the same interval. */
  public Operation asRead(HistoryValue value) {
    return invoke(client, OperationType.READ, key, List.of(), invoked, startNanos)
        .complete(Outcome.OK, List.of(value), returned, endNanos)
        .numbered(number);
  }

  public boolean is(OperationType other) {
    return type == other;
  }

  /** Whether this is a compare-and-set that found another value. */
  public boolean mismatch() {
    return outcome == Outcome.MISMATCH;
  }

  /** Whether it observes the state and leaves it unchanged. */
  public boolean readOnly() {
    return type.reads() || mismatch();
  }

  /** False if the operation did not happen, or is a read without an answer. */
  public boolean affectsVerdict() {
    return outcome != Outcome.NOT && !(outcome == Outcome.UNKNOWN && type.reads());
  }

  /** The value that a write or compare-and-set stores if it takes effect; otherwise null. */
  public @Nullable HistoryValue written() {
    boolean writes = is(OperationType.WRITE) || (is(OperationType.CAS) && !mismatch());
    return writes ? arguments.get(arguments.size() - 1) : null;
  }

  /** The value that an answered read returned or a compare-and-set expects; otherwise null. */
  public @Nullable HistoryValue expected() {
    return is(OperationType.READ) ? answer.get(0) : is(OperationType.CAS) ? argument() : null;
  }

  /** The value that the register certainly held during this operation; null if none is known. */
  public @Nullable HistoryValue seen() {
    return outcome == Outcome.OK ? expected() : null;
  }

  /** Whether it has no return, and so may take effect at any time after its invocation. */
  public boolean open() {
    return returned == NEVER;
  }

  /** Whether it returned before the other was invoked. If so, it also took effect first. */
  public boolean precedes(Operation other) {
    return returned < other.invoked;
  }

  /** The only argument, or the first. */
  public HistoryValue argument() {
    return arguments.get(0);
  }

  Operation numbered(int other) {
    return new Operation(
        other,
        client,
        type,
        key,
        arguments,
        outcome,
        answer,
        invoked,
        returned,
        startNanos,
        endNanos);
  }

  /** The same operation with another return moment, which the checker derived. */
  public Operation returningBy(long moment) {
    return complete(outcome, answer, moment, -1);
  }

  /** The label for pictures: {@code read 3}, {@code cas 1 -> 2}. */
  public String shown() {
    return switch (type) {
      case READ -> answer.isEmpty() ? "read" : "read " + answer.get(0).shown();
      case WRITE -> argument().isNil() && !key.isEmpty() ? "remove" : "write " + argument().shown();
      case CAS ->
          "cas " + argument() + " -> " + arguments.get(1) + (mismatch() ? " (no match)" : "");
      case APPEND, ADD -> type.word() + " " + argument().shown();
      case MEMBERS -> "members " + HistoryValue.shown(answer);
      case ACQUIRE, RELEASE -> type.word();
      case RENAME -> "rename " + key + " -> " + argument().text();
    };
  }
}
