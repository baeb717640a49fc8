package sandstore.lab.linearizability;

import org.jspecify.annotations.Nullable;
import sandstore.lab.history.Operation;

/**
 * The sequential specification of an object: how each operation changes its state. States are
 * immutable and implement {@code equals}.
 */
public interface Model {
  /** The name for messages, such as {@code register} or {@code mutex}. */
  String name();

  /**
   * The state after the operation; null if the operation or its answer is impossible in this state.
   */
  @Nullable Object after(Object state, Operation operation);

  /**
   * The moment until which this state must last: it cannot come back, and an operation invoked at
   * that moment sees it. {@link Long#MIN_VALUE} if there is no such bound.
   */
  default long heldUntil(Object state) {
    return Long.MIN_VALUE;
  }

  /** Whether the operation writes a value that no client sees. */
  default boolean unread(Operation operation) {
    return false;
  }

  /** A state as text, such as {@code 3}. */
  default String shown(Object state) {
    return state.toString();
  }

  /** The part of the state that the operation would see, as text. */
  default String answer(Object state, Operation operation) {
    return shown(state);
  }
}
