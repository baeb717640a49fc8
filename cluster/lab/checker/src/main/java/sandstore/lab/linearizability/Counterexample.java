package sandstore.lab.linearizability;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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

  /** The fields for {@code --json}. */
  public Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("key", key);
    fields.put("model", model);
    fields.put("starts", starts);
    fields.put("earlier", earlier);
    fields.put("leftOut", leftOut);
    fields.put("impossible", culprit.number());
    fields.put("why", String.join(" ", sentences));
    fields.put("order", order);
    fields.put("operations", operations.stream().map(Counterexample::operationFields).toList());
    fields.put("faults", faults.stream().map(Counterexample::faultFields).toList());
    return fields;
  }

  private static Map<String, Object> operationFields(Operation o) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("number", o.number());
    fields.put("client", o.client());
    fields.put("key", o.key());
    fields.put("operation", o.shown());
    fields.put("outcome", o.outcome().name().toLowerCase(Locale.ROOT));
    fields.put("invoked", o.invoked());
    fields.put("returned", o.open() ? -1 : o.returned());
    return fields;
  }

  private static Map<String, Object> faultFields(FaultPeriod fault) {
    long to = fault.to() == Operation.NEVER ? -1 : fault.to();
    return Map.of("what", fault.description(), "from", fault.from(), "to", to);
  }
}
