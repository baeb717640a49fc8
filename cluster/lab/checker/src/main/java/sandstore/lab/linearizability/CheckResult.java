package sandstore.lab.linearizability;

import java.util.List;
import java.util.Optional;

/**
 * The result of checking a history.
 *
 * @param verdict not linearizable if any key is not; otherwise unknown if any key is unknown, or
 *     the history has a gap
 * @param operations the number of operations on all keys
 * @param keys the number of keys; keys that renames connect count as one
 * @param models the names of the models that were used
 * @param unknown one sentence for each gap, and for each key without a verdict
 * @param counterexample for the first key that is not linearizable
 * @param wrongKeys all keys that are not linearizable
 */
public record CheckResult(
    Verdict verdict,
    int operations,
    int keys,
    List<String> models,
    List<String> unknown,
    Optional<Counterexample> counterexample,
    List<String> wrongKeys) {}
