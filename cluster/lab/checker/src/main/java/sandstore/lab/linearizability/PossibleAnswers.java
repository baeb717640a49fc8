package sandstore.lab.linearizability;

import com.google.common.collect.Lists;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.ConsPStack;
import org.pcollections.PStack;
import sandstore.lab.history.Operation;

/**
 * The states that the culprit could have seen, for any model. The search tries all orders of a few
 * operations, and lets the culprit fit any state.
 *
 * @param states empty if there are too many operations
 * @param order operation numbers in an order that explains all answers but the culprit's
 */
record PossibleAnswers(Set<Object> states, List<Integer> order) {
  private static final int MAX_OPERATIONS = 40;
  private static final int MAX_STEPS = 50_000;

  /** {@code taken} has one bit for each operation; {@code found} is what the culprit saw. */
  private record Step(long taken, Object state, @Nullable Object found) {}

  private record Path(Step step, PStack<Integer> reversedOrder) {}

  /** The history must not have operations that were invoked after the culprit returned. */
  static PossibleAnswers find(SubHistory history, Operation culprit) {
    if (history.size() > MAX_OPERATIONS) {
      return new PossibleAnswers(Set.of(), List.of());
    }
    Set<Object> states = new LinkedHashSet<>();
    List<Integer> order = List.of();
    Deque<Path> stack = new ArrayDeque<>();
    Set<Step> seen = new HashSet<>();
    history.starts().forEach(s -> stack.push(new Path(new Step(0, s, null), ConsPStack.empty())));
    while (!stack.isEmpty() && seen.size() < MAX_STEPS) {
      Path path = stack.pop();
      Step step = path.step;
      if (!seen.add(step)) {
        continue;
      }
      long deadline = firstPendingReturn(history, step.taken);
      if (step.found != null && deadline > culprit.returned()) {
        states.add(step.found);
        order = order.isEmpty() ? List.copyOf(path.reversedOrder) : order;
      }
      for (int i = 0; i < history.size(); i++) {
        Operation o = history.operations().get(i);
        if ((step.taken & (1L << i)) == 0 && o.invoked() <= deadline) {
          boolean isCulprit = o.number() == culprit.number();
          Object then = isCulprit ? step.state : history.model().after(step.state, o);
          if (then != null) {
            Step next = new Step(step.taken | (1L << i), then, isCulprit ? then : step.found);
            stack.push(new Path(next, path.reversedOrder.plus(o.number())));
          }
        }
      }
    }
    return new PossibleAnswers(states, Lists.reverse(order));
  }

  private static long firstPendingReturn(SubHistory history, long taken) {
    long first = Operation.NEVER;
    for (int i = 0; i < history.size(); i++) {
      if ((taken & (1L << i)) == 0) {
        first = Math.min(first, history.operations().get(i).returned());
      }
    }
    return first;
  }
}
