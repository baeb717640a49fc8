package sandstore.lab.condition;

import java.util.List;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;

/**
 * Keeps the history that an expression can refer to: the view at the start, and the events since
 * then. Only elections of later terms count. Not thread-safe.
 */
public abstract class ExpressionWatch {
  private final List<SeenExpression> seenCalls;
  private final boolean[] seen;
  private final long afterTerm;
  private ClusterView start;

  ExpressionWatch(List<SeenExpression> seenCalls, ClusterView from) {
    this.seenCalls = seenCalls;
    this.seen = new boolean[seenCalls.size()];
    this.afterTerm = from.term();
    this.start = from;
  }

  /** Makes the name {@code start} stand for this view. Events that were seen stay seen. */
  public void setStart(ClusterView view) {
    start = view;
  }

  /** Takes the next event. Pass each event once, in order. */
  public void observe(Event event) {
    for (int i = 0; i < seen.length; i++) {
      seen[i] = seen[i] || seenCalls.get(i).matches(event);
    }
  }

  Condition.Past past() {
    return new Condition.Past(start, afterTerm, n -> seen[(int) n]);
  }
}
