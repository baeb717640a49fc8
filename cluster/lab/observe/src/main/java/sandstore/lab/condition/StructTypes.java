package sandstore.lab.condition;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.StructType;
import java.util.Map;
import java.util.Optional;

/** The struct types that the CEL compiler knows. */
record StructTypes(ImmutableList<CelType> types) implements CelTypeProvider {
  static CelType struct(String name, Map<String, CelType> fields) {
    ImmutableMap<String, CelType> byName = ImmutableMap.copyOf(fields);
    return StructType.create(name, byName.keySet(), f -> Optional.ofNullable(byName.get(f)));
  }

  @Override
  public Optional<CelType> findType(String name) {
    return types.stream().filter(type -> type.name().equals(name)).findFirst();
  }
}
