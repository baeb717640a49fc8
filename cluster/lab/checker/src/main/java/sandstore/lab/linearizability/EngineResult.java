package sandstore.lab.linearizability;

import org.jspecify.annotations.Nullable;
import sandstore.lab.history.Operation;

/**
 * The result of one engine for one {@link SubHistory}.
 *
 * @param culprit the first operation whose return no order explains; present exactly if the verdict
 *     is not linearizable
 * @param why the reason for an unknown verdict
 */
record EngineResult(Verdict verdict, @Nullable Operation culprit, String why) {
  static final EngineResult LINEARIZABLE = new EngineResult(Verdict.LINEARIZABLE, null, "");

  static EngineResult violation(Operation culprit) {
    return new EngineResult(Verdict.NOT_LINEARIZABLE, culprit, "");
  }

  static EngineResult unknown(String why) {
    return new EngineResult(Verdict.UNKNOWN, null, why);
  }
}
