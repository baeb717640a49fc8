package sandstore.lab.condition;

import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.lab.view.ClusterView;

/** Watches a condition from one moment on. Not thread-safe. */
public final class ConditionWatch extends ExpressionWatch {
  private final Condition condition;
  private List<Object> lastInputs = List.of();
  private @Nullable ConditionResult last;

  /** Starts to watch at this view, which the name {@code start} then stands for. */
  public ConditionWatch(Condition condition, ClusterView from) {
    super(condition.seenCalls(), from);
    this.condition = condition;
  }

  /**
   * Evaluates the condition for the view and the events so far. Most events change nothing that it
   * reads, and then the last result stays.
   */
  public ConditionResult evaluate(ClusterView view, JobStates jobs) {
    List<Object> inputs = condition.inputs(view, past());
    if (last == null || inputs.isEmpty() || !inputs.equals(lastInputs)) {
      last = condition.evaluate(view, jobs, past());
      lastInputs = inputs;
    }
    return last;
  }
}
