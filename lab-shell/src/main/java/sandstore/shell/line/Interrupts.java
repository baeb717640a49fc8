package sandstore.shell.line;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.utils.Signals;

/**
 * Passes signals (Ctrl-C, and continue after Ctrl-Z) to a terminal that does not get them itself.
 * JLine's dumb terminal leaves them to the JVM, which would end on Ctrl-C.
 */
record Interrupts(Map<String, Object> before) implements AutoCloseable {
  /** Passes signals to this terminal until the result is closed. */
  static Interrupts passTo(Terminal terminal) {
    Map<String, Object> before = new HashMap<>();
    if (terminal.getType().startsWith(Terminal.TYPE_DUMB)) {
      for (Signal signal : List.of(Signal.INT, Signal.CONT)) {
        before.put(signal.name(), Signals.register(signal.name(), () -> terminal.raise(signal)));
      }
    }
    return new Interrupts(before);
  }

  @Override
  public void close() {
    before.forEach(Signals::unregister);
  }
}
