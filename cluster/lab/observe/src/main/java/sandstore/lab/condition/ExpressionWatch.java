package sandstore.lab.condition;

import com.google.common.base.Suppliers;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;

/**
 * Keeps the history that an expression can refer to: the view at the start, and the events since
 * then. Only elections of later terms count. Not thread-safe.
 */
public abstract class ExpressionWatch {
  private final List<SeenExpression> seenCalls;

  /** For each call: the position of its latest event, from 1; 0 if there was none. */
  private final long[] seen;

  private final Map<Integer, Event> latest = new TreeMap<>();

  private long events;
  private final long afterTerm;
  private Supplier<Map<String, Object>> start;

  ExpressionWatch(List<SeenExpression> seenCalls, ClusterView from) {
    this.seenCalls = seenCalls;
    this.seen = new long[seenCalls.size()];
    this.afterTerm = from.term();
    this.start = valuesOf(from);
  }

  /** Makes the name {@code start} stand for this view. Events that were seen stay seen. */
  public void setStart(ClusterView view) {
    start = valuesOf(view);
  }

  private static Supplier<Map<String, Object>> valuesOf(ClusterView view) {
    return Suppliers.memoize(() -> ConditionValues.of(view));
  }

  /** Takes the next event. Pass each event once, in order. */
  public void observe(Event event) {
    events++;
    for (int i = 0; i < seen.length; i++) {
      if (seenCalls.get(i).matches(event)) {
        seen[i] = events;
        latest.put(i, event);
      }
    }
  }

  Condition.Past past() {
    return new Condition.Past(start, afterTerm, n -> seen[(int) n]);
  }

  /** The latest event that each {@code seen} or {@code last} has matched, in their order. */
  public List<Event> matchedEvents() {
    return List.copyOf(latest.values());
  }
}
