package sandstore.lab.condition;

import sandstore.lab.view.ClusterView;

/** Watches a condition from one moment on. Not thread-safe. */
public final class ConditionWatch extends ExpressionWatch {
  private final Condition condition;

  /** Starts to watch at this view, which the name {@code start} then stands for. */
  public ConditionWatch(Condition condition, ClusterView from) {
    super(condition.seenCalls(), from);
    this.condition = condition;
  }

  /** Evaluates the condition for the view and the events so far. */
  public ConditionResult evaluate(ClusterView view, JobStates jobs) {
    return condition.evaluate(view, jobs, past());
  }
}
