package sandstore.lab.condition;

import com.google.common.base.Throwables;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values that CEL reads. Reading an unknown value throws. CEL's errors then give three-valued
 * logic: {@code error && false} is false, {@code error || true} is true, and anything else that
 * depends on an error is an error. That error becomes the result "unknown".
 */
final class GuardedValue extends AbstractMap<String, Object> {
  private final Map<String, Object> values;

  private GuardedValue(Map<String, Object> values) {
    this.values = values;
  }

  static Map<String, Object> of(Map<?, ?> values) {
    return new GuardedValue(
        values.entrySet().stream()
            .collect(Collectors.toMap(e -> String.valueOf(e.getKey()), e -> guard(e.getValue()))));
  }

  private static Object guard(Object value) {
    if (value instanceof Map<?, ?> map) {
      return of(map);
    }
    return value instanceof List<?> list ? list.stream().map(GuardedValue::guard).toList() : value;
  }

  /**
   * Reads a value with all that is in it.
   *
   * @throws RuntimeException for which {@link #isNotKnown} is true, if any of it is not known yet
   */
  static void read(@Nullable Object value) {
    if (value == ConditionValues.UNKNOWN) {
      throw new UnknownValueException("a value is not known yet");
    }
    if (value instanceof Map<?, ?> map) {
      map.keySet().forEach(key -> read(map.get(key)));
    } else if (value instanceof Iterable<?> elements) {
      elements.forEach(GuardedValue::read);
    }
  }

  /** Whether an evaluation failed because it read an unknown value. */
  static boolean isNotKnown(Throwable failure) {
    return Throwables.getCausalChain(failure).stream()
        .anyMatch(t -> t instanceof UnknownValueException);
  }

  @Override
  public @Nullable Object get(@Nullable Object name) {
    Object value = values.get(name);
    if (value == ConditionValues.UNKNOWN) {
      throw new UnknownValueException(name + " is not known yet");
    }
    return value;
  }

  @Override
  public boolean containsKey(@Nullable Object name) {
    return values.containsKey(name);
  }

  @Override
  public Set<Map.Entry<String, Object>> entrySet() {
    return values.entrySet();
  }

  private static final class UnknownValueException extends RuntimeException {
    UnknownValueException(String message) {
      super(message);
    }
  }
}
