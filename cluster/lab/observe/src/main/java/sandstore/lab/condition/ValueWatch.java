package sandstore.lab.condition;

import java.util.Optional;
import sandstore.lab.view.ClusterView;

/** Watches the value of an expression from one moment on. Not thread-safe. */
public final class ValueWatch extends ExpressionWatch {
  private final ValueExpression expression;

  /** Starts to watch at this view, which the name {@code start} then stands for. */
  public ValueWatch(ValueExpression expression, ClusterView from) {
    super(expression.seenCalls(), from);
    this.expression = expression;
  }

  /** The value in words; empty if it is absent, not known yet, or cannot be computed. */
  public Optional<String> value(ClusterView view, JobStates jobs) {
    return expression.evaluate(view, jobs, past());
  }
}
