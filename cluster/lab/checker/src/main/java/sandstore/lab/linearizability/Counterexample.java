package sandstore.lab.linearizability;

import java.util.List;
import sandstore.lab.history.FaultPeriod;
import sandstore.lab.history.Operation;
import sandstore.wire.text.English;

/**
 * A few operations that no order explains.
 *
 * @param key empty if the history has only one object
 * @param model the name of the model
 * @param starts the possible states before these operations, as text
 * @param earlier the number of earlier operations on this key, which led to {@code starts}
 * @param leftOut the number of other operations on this key, which the contradiction does not need
 * @param operations sorted by invocation; those invoked before {@code from} were still pending
 * @param from the first moment of the picture
 * @param culprit the impossible operation, one of {@code operations}
 * @param sentences the explanation
 * @param order operation numbers in an order that explains all but the culprit; empty if the
 *     checker did not search for one
 * @param faults the faults during these operations
 */
public record Counterexample(
    String key,
    String model,
    List<String> starts,
    int earlier,
    int leftOut,
    List<Operation> operations,
    long from,
    Operation culprit,
    List<String> sentences,
    List<Integer> order,
    List<FaultPeriod> faults) {
  /** Names the object: {@code the register}, {@code key x}. */
  String subject() {
    return key.isEmpty() ? "the " + model : key.startsWith("/") ? key : "key " + key;
  }

  String earlierText() {
    return "after " + English.count(earlier, "earlier operation");
  }
}
