package sandstore.lab.linearizability;

import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;

/** A grow-only set. A read returns all elements. */
record GrowSet() implements Model {
  /** The elements and the sum of their hashes, which avoids most comparisons of large sets. */
  record Elements(PSet<HistoryValue> all, int sum) {
    static final Elements NONE = new Elements(HashTreePSet.empty(), 0);

    Elements with(HistoryValue value) {
      PSet<HistoryValue> more = all.plus(value);
      return more.size() == all.size() ? this : new Elements(more, sum + spread(value));
    }

    private static int spread(HistoryValue value) {
      int h = value.hashCode() * 0x9E3779B9;
      return h ^ (h >>> 15);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Elements e && sum == e.sum && all.equals(e.all);
    }

    @Override
    public int hashCode() {
      return sum;
    }
  }

  @Override
  public String name() {
    return "set";
  }

  @Override
  public @Nullable Object after(Object state, Operation o) {
    Elements elements = (Elements) state;
    return switch (o.type()) {
      case ADD -> elements.with(o.argument());
      case MEMBERS -> sees(o, elements) ? elements : null;
      default -> throw new IllegalArgumentException("a set does not " + o.type().word());
    };
  }

  private static boolean sees(Operation o, Elements elements) {
    return o.answer().size() >= elements.all.size()
        && elements.all.containsAll(o.answer())
        && Set.copyOf(o.answer()).size() == elements.all.size();
  }

  @Override
  public String shown(Object state) {
    PSet<HistoryValue> all = ((Elements) state).all;
    String first =
        all.stream().map(HistoryValue::shown).sorted().limit(6).collect(Collectors.joining(" "));
    return "{" + first + (all.size() > 6 ? " .. " + all.size() + " in all" : "") + "}";
  }
}
