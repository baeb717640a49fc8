package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;
import sandstore.lab.history.OperationType;

/**
 * Registers that renames connect. A rename changes two keys atomically, so the checker cannot check
 * them separately.
 *
 * @param keys sorted; a state is a list of their values in this order
 */
record RenameGroup(List<String> keys) implements Model {
  private static final Register ONE = new Register();

  @Override
  public String name() {
    return "files that are renamed";
  }

  @Override
  public @Nullable Object after(Object state, Operation o) {
    List<?> values = (List<?>) state;
    int at = keys.indexOf(o.key());
    Object here = values.get(at);
    if (o.type() != OperationType.RENAME) {
      Object then = ONE.after(here, o);
      return then == null ? null : with(values, at, then);
    }
    if (here.equals(HistoryValue.NIL)) {
      return null;
    }
    int to = keys.indexOf(o.argument().text());
    return to == at ? values : with(with(values, at, HistoryValue.NIL), to, here);
  }

  private static List<Object> with(List<?> values, int at, Object value) {
    List<Object> changed = new ArrayList<>(values);
    changed.set(at, value);
    return changed;
  }

  @Override
  public String shown(Object state) {
    List<?> values = (List<?>) state;
    List<String> words = new ArrayList<>();
    for (int i = 0; i < keys.size() && i < 6; i++) {
      words.add(keys.get(i) + " " + ONE.shown(values.get(i)));
    }
    return String.join(", ", words) + (keys.size() > 6 ? " .." : "");
  }

  @Override
  public String answer(Object state, Operation o) {
    return ONE.shown(((List<?>) state).get(keys.indexOf(o.key())));
  }
}
