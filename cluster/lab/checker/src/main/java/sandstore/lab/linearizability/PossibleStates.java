package sandstore.lab.linearizability;

import java.util.List;
import java.util.Set;

/** The possible configurations directly after the return at {@code time}. */
record PossibleStates(long time, List<Configuration> configurations) {
  /** A state, and the numbers of the pending operations that have taken effect. */
  record Configuration(Object state, Set<Integer> taken) {}
}
