package sandstore.lab.chaos.workload;

import java.util.Arrays;
import java.util.Random;
import sandstore.lab.history.Operation.Outcome;

/**
 * Replaces a key after a fixed number of operations, or soon after an operation on it had an
 * unknown outcome. Thread-safe.
 */
final class KeyRotation {
  private static final int AFTER_UNKNOWN = 20;

  private final String prefix;
  private final int operationsPerKey;
  private final int[] generation;
  private final int[] left;

  /**
   * @param prefix of the keys' names
   * @param keys how many are in use at a time
   * @param operationsPerKey how many operations use a key
   */
  KeyRotation(String prefix, int keys, int operationsPerKey) {
    this.prefix = prefix;
    this.operationsPerKey = operationsPerKey;
    this.generation = new int[keys];
    this.left = new int[keys];
    Arrays.fill(left, operationsPerKey);
  }

  /** One of the keys in use. */
  record Key(int slot, String name) {}

  synchronized Key any(Random random) {
    int slot = random.nextInt(left.length);
    if (--left[slot] <= 0) {
      generation[slot]++;
      left[slot] = operationsPerKey;
    }
    return new Key(slot, prefix + slot + "." + generation[slot]);
  }

  synchronized void recordOutcome(Key key, Outcome outcome) {
    if (outcome == Outcome.UNKNOWN) {
      left[key.slot] = Math.min(left[key.slot], AFTER_UNKNOWN);
    }
  }
}
