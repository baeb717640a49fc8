package sandstore.wire.chunk;

import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;

/**
 * The name of a placement policy. The nodes implement the policies; the lab needs only their names.
 * Found by {@link ServiceLoader}.
 */
public interface PlacementName {
  String DEFAULT = "spread";

  /** As typed after {@code --placement}. */
  String name();

  /** Whether the policy spreads a chunk over the zones. If so, repair keeps it spread. */
  default boolean usesZones() {
    return true;
  }

  /** Whether the policy of this name uses zones; false if there is no such policy. */
  static boolean usesZones(String name) {
    return ServiceLoader.load(PlacementName.class, PlacementName.class.getClassLoader()).stream()
        .map(ServiceLoader.Provider::get)
        .anyMatch(policy -> policy.name().equals(name) && policy.usesZones());
  }

  /** Returns all names: the default first, then in alphabetical order. */
  static List<String> all() {
    return ServiceLoader.load(PlacementName.class, PlacementName.class.getClassLoader()).stream()
        .map(provider -> provider.get().name())
        .sorted(
            Comparator.comparing((String name) -> !name.equals(DEFAULT))
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }
}
