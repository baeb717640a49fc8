// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The newest rows, in the order in which the lab has learned of them. Rows are made only when they
 * are read, because most events under load are never drawn. Not thread-safe.
 */
final class RowStore {
  private static final class Slot {
    final Supplier<List<SequenceRow>> maker;
    @Nullable List<SequenceRow> rows;

    Slot(Supplier<List<SequenceRow>> maker) {
      this.maker = maker;
    }
  }

  private final int capacity;
  private final Map<Object, Slot> slots = new LinkedHashMap<>();
  private long changes;

  /** It keeps so many calls and notes. */
  RowStore(int capacity) {
    this.capacity = capacity;
  }

  /** Puts an item last into a linked map, and removes the oldest one beyond the limit. */
  static <K, V> void remember(Map<K, V> map, K key, V value, int limit) {
    map.remove(key);
    map.put(key, value);
    if (map.size() > limit) {
      map.remove(map.keySet().iterator().next());
    }
  }

  /** Adds rows. They replace those of the same key. */
  void put(Object key, Supplier<List<SequenceRow>> rows) {
    remember(slots, key, new Slot(rows), capacity);
    changes++;
  }

  /** Lists a call, unless it is routine. */
  void update(DrawnCall drawn) {
    if (!drawn.routine) {
      put(drawn, drawn::rows);
    } else if (slots.remove(drawn) != null) {
      changes++;
    }
  }

  /** Notes that more is known about a call. */
  void changed(DrawnCall drawn) {
    changes++;
    update(drawn);
  }

  /** Grows with each change of the rows. */
  long changes() {
    return changes;
  }

  /** The number of calls and notes. */
  int size() {
    return slots.size();
  }

  /** The rows of so many of the newest calls and notes. */
  List<SequenceRow> rows(int newest) {
    List<SequenceRow> all = new ArrayList<>();
    for (Slot slot : Iterables.skip(slots.values(), Math.max(0, slots.size() - newest))) {
      if (slot.rows == null) {
        slot.rows = slot.maker.get();
      }
      all.addAll(slot.rows);
    }
    return all;
  }
}
