package sandstore.lab.command.history;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.lab.history.Operation;
import sandstore.lab.linearizability.Counterexample;
import sandstore.lab.reply.ResultKind;

/**
 * The verdict on a history.
 *
 * @param verdict {@code linearizable}, {@code not linearizable} or {@code unknown}
 * @param start the initial value
 * @param remarks assumptions and omissions
 * @param unknown why a part of the history has no verdict
 * @param wrongKeys keys that are not linearizable
 * @param counterexample a few operations on the first such key that have no linearization. Times
 *     are positions in the history, not clock readings; -1 means never
 * @param html the picture
 */
@ResultKind("check")
record CheckFields(
    String verdict,
    int operations,
    int clients,
    int keys,
    List<String> models,
    String start,
    double seconds,
    List<String> remarks,
    List<String> unknown,
    List<String> wrongKeys,
    @Nullable Example counterexample,
    @Nullable Path html) {
  /**
   * @param starts the possible states before these operations
   * @param earlier the operations that led to those states
   * @param leftOut other operations on the key, which the violation does not need
   * @param impossible the {@code number} of the violating operation
   * @param why the explanation
   * @param order a linearization of the other operations, or empty
   */
  record Example(
      String key,
      String model,
      List<String> starts,
      int earlier,
      int leftOut,
      int impossible,
      String why,
      List<Integer> order,
      List<Call> operations,
      List<Fault> faults) {
    static Example of(Counterexample c) {
      return new Example(
          c.key(),
          c.model(),
          c.starts(),
          c.earlier(),
          c.leftOut(),
          c.culprit().number(),
          String.join(" ", c.sentences()),
          c.order(),
          c.operations().stream().map(Call::of).toList(),
          c.faults().stream()
              .map(f ->
                  new Fault(f.from(), f.to() == Operation.NEVER ? -1 : f.to(), f.description()))
              .toList());
    }
  }

  /**
   * @param outcome {@code ok}, {@code mismatch} (a compare-and-set found another value), {@code
   *     not} (it did not happen) or {@code unknown}
   */
  record Call(
      int number,
      String client,
      String key,
      String operation,
      Operation.Outcome outcome,
      long invoked,
      long returned) {
    static Call of(Operation o) {
      return new Call(
          o.number(),
          o.client(),
          o.key(),
          o.shown(),
          o.outcome(),
          o.invoked(),
          o.open() ? -1 : o.returned());
    }
  }

  record Fault(long from, long to, String what) {}
}
