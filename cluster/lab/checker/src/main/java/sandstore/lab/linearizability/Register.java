package sandstore.lab.linearizability;

import org.jspecify.annotations.Nullable;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;

/** One value with read, write, compare-and-set and append. */
record Register() implements Model {
  /** The lookahead models use this state for all values that no client reads. */
  static final HistoryValue UNREAD = HistoryValue.word("a value that no client read");

  @Override
  public String name() {
    return "register";
  }

  @Override
  public @Nullable Object after(Object state, Operation o) {
    HistoryValue value = (HistoryValue) state;
    return switch (o.type()) {
      case READ -> o.answer().get(0).equals(value) ? value : null;
      case WRITE -> o.argument();
      case APPEND -> HistoryValue.text(value.text() + o.argument().text());
      case CAS -> compareAndSet(value, o);
      default -> throw new IllegalArgumentException("a register does not " + o.type().word());
    };
  }

  private static @Nullable HistoryValue compareAndSet(HistoryValue value, Operation o) {
    boolean matches = o.argument().equals(value);
    if (o.mismatch()) {
      return matches ? null : value;
    }
    return matches ? o.arguments().get(1) : null;
  }
}
