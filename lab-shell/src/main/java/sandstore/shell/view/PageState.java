// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the web page shows, and the changes since the last frame as a JSON merge patch (RFC 7396).
 * The state has named sections, and each section has named items. An item is a number, a string, a
 * boolean, or a list, map or record of them; it is never null, and never changed in place. Not
 * thread-safe.
 */
public final class PageState {
  private final long originNanos;
  private final Map<String, Map<String, Object>> sections = new LinkedHashMap<>();

  /** The items that have changed, with their values at the last frame; null for a new one. */
  private final Map<String, Map<String, @Nullable Object>> before = new LinkedHashMap<>();

  public PageState(long originNanos) {
    this.originNanos = originNanos;
  }

  /** Converts a time of the lab to the page's clock: milliseconds since the first event. */
  public long millis(long nanos) {
    return (nanos - originNanos) / 1_000_000;
  }

  /** The same in nanoseconds. */
  public long nanos(long nanos) {
    return nanos - originNanos;
  }

  /**
   * The same to a microsecond. In slow motion, a millisecond of cluster time is a visible distance.
   */
  public double exactMillis(long nanos) {
    return Math.round((nanos - originNanos) / 1e3) / 1e3;
  }

  private Map<String, Object> items(String section) {
    return sections.computeIfAbsent(section, name -> new LinkedHashMap<>());
  }

  /** Sets an item; null removes it. */
  public void set(String section, String key, @Nullable Object item) {
    Object old = item == null ? items(section).remove(key) : items(section).put(key, item);
    if (!Objects.equals(old, item)) {
      Map<String, @Nullable Object> changed =
          before.computeIfAbsent(section, name -> new LinkedHashMap<>());
      if (!changed.containsKey(key)) {
        changed.put(key, old);
      }
    }
  }

  /** Sets an item, and removes the oldest one if the section has more than {@code limit}. */
  public void append(String section, Object key, Object item, int limit) {
    set(section, key.toString(), item);
    if (items(section).size() > limit) {
      set(section, items(section).keySet().iterator().next(), null);
    }
  }

  /** Replaces all items of a section. */
  public void replace(String section, Map<String, ?> items) {
    for (String key : List.copyOf(Sets.difference(items(section).keySet(), items.keySet()))) {
      set(section, key, null);
    }
    items.forEach((key, item) -> set(section, key, item));
  }

  /** The whole state. It is valid until the next change. */
  public Map<String, Map<String, Object>> whole() {
    return Maps.filterValues(sections, items -> !items.isEmpty());
  }

  /** The patch from the state at the last call to the present one. */
  public Map<String, Object> takePatch() {
    Map<String, Object> patch = new LinkedHashMap<>();
    before.forEach(
        (section, old) -> patch.put(section, difference(old, items(section), old.keySet())));
    before.clear();
    return patch;
  }

  private static Map<Object, @Nullable Object> difference(
      Map<?, ?> old, Map<?, ?> now, Set<?> keys) {
    Map<Object, @Nullable Object> patch = new LinkedHashMap<>();
    for (Object key : keys) {
      if (!Objects.equals(old.get(key), now.get(key))) {
        patch.put(
            key,
            old.get(key) instanceof Map<?, ?> a && now.get(key) instanceof Map<?, ?> b
                ? difference(a, b, Sets.<Object>union(a.keySet(), b.keySet()))
                : now.get(key));
      }
    }
    return patch;
  }
}
