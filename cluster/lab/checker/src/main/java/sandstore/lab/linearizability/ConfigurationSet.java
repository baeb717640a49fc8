package sandstore.lab.linearizability;

import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * A hash set of configurations (see {@link JustInTimeSearch}). Each is a state and one bit for each
 * pending operation. The set uses one array with linear probing, because a search may create a
 * hundred configurations at each of 100,000 returns. Not thread-safe.
 */
final class ConfigurationSet {
  private static final int FIRST_SLOTS = 16;

  private final int words;

  /** For each slot: the state plus 1 (0 if the slot is empty), then the bits. */
  private long[] slots;

  private int slotMask;
  private int size;

  /**
   * @param words the number of 64-bit words for the bits of one configuration
   */
  ConfigurationSet(int words) {
    this.words = words;
    this.slots = new long[FIRST_SLOTS * (words + 1)];
    this.slotMask = FIRST_SLOTS - 1;
  }

  int size() {
    return size;
  }

  int words() {
    return words;
  }

  int slots() {
    return slotMask + 1;
  }

  /** Calls the action with each state. Before each call, copies the bits into {@code taken}. */
  void forEach(long[] taken, IntConsumer action) {
    for (int at = 0; at < slots.length; at += words + 1) {
      if (slots[at] != 0) {
        System.arraycopy(slots, at + 1, taken, 0, words);
        Arrays.fill(taken, words, taken.length, 0);
        action.accept((int) slots[at] - 1);
      }
    }
  }

  /** Returns whether the configuration is new. */
  boolean add(int state, long[] taken) {
    if (2 * (size + 1) > slotMask + 1) {
      grow();
    }
    int slot = hash(state, taken, 0) & slotMask;
    while (true) {
      int at = slot * (words + 1);
      if (slots[at] == 0) {
        slots[at] = state + 1L;
        System.arraycopy(taken, 0, slots, at + 1, words);
        size++;
        return true;
      }
      if (slots[at] == state + 1L
          && Arrays.equals(slots, at + 1, at + 1 + words, taken, 0, words)) {
        return false;
      }
      slot = (slot + 1) & slotMask;
    }
  }

  void clear() {
    Arrays.fill(slots, 0);
    size = 0;
  }

  private int hash(int state, long[] taken, int from) {
    long h = state;
    for (int w = 0; w < words; w++) {
      h = (h ^ taken[from + w]) * 0x9E3779B97F4A7C15L;
      h ^= h >>> 32;
    }
    return (int) h;
  }

  private void grow() {
    long[] old = slots;
    slotMask = 2 * slotMask + 1;
    slots = new long[(slotMask + 1) * (words + 1)];
    for (int from = 0; from < old.length; from += words + 1) {
      if (old[from] != 0) {
        int slot = hash((int) old[from] - 1, old, from + 1) & slotMask;
        while (slots[slot * (words + 1)] != 0) {
          slot = (slot + 1) & slotMask;
        }
        System.arraycopy(old, from, slots, slot * (words + 1), words + 1);
      }
    }
  }
}
