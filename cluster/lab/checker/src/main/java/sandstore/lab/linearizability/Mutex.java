package sandstore.lab.linearizability;

import org.jspecify.annotations.Nullable;
import sandstore.lab.history.Operation;

/** A lock. An acquire needs a free lock, and a release needs a held lock. */
record Mutex() implements Model {
  static final Object FREE = "free";
  static final Object HELD = "held";

  @Override
  public String name() {
    return "mutex";
  }

  @Override
  public @Nullable Object after(Object state, Operation o) {
    return switch (o.type()) {
      case ACQUIRE -> state.equals(FREE) ? HELD : null;
      case RELEASE -> state.equals(HELD) ? FREE : null;
      default -> throw new IllegalArgumentException("a mutex does not " + o.type().word());
    };
  }
}
