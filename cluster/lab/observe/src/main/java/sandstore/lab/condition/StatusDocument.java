package sandstore.lab.condition;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.lab.view.ClusterView;

/**
 * The output of {@code status --json}: a subset of the values of conditions, with the same names.
 * Unknown values and absent numbers are null.
 */
public final class StatusDocument {
  private static final List<String> FIELDS =
      List.of(
          "topology",
          "leader",
          "term",
          "nodes",
          "faults",
          "files",
          "chunks",
          "underReplicated",
          "corrupt",
          "orphans",
          "held",
          "unsafe");
  private static final List<String> NODE_FIELDS =
      List.of(
          "id",
          "pid",
          "zone",
          "role",
          "alive",
          "process",
          "slow",
          "term",
          "lastIndex",
          "commitIndex",
          "appliedIndex");

  private StatusDocument() {}

  /** In the order of the documentation; values are strings, longs, booleans, lists, maps, null. */
  public static Map<String, @Nullable Object> of(ClusterView view) {
    return part(ConditionValues.of(view), FIELDS);
  }

  private static Map<String, @Nullable Object> part(Map<?, ?> values, List<String> fields) {
    Map<String, @Nullable Object> part = new LinkedHashMap<>();
    for (String field : fields) {
      part.put(field, plain(field, values.get(field)));
    }
    return part;
  }

  private static @Nullable Object plain(String field, @Nullable Object value) {
    if (value == null || value == ConditionValues.UNKNOWN || value.equals(-1L)) {
      return null;
    }
    if (!field.equals("nodes") || !(value instanceof List<?> nodes)) {
      return value;
    }
    return nodes.stream().map(node -> part((Map<?, ?>) node, NODE_FIELDS)).toList();
  }
}
