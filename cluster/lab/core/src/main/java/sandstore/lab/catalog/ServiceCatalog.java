package sandstore.lab.catalog;

import com.google.common.base.Suppliers;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/** All classes that are an {@code @AutoService} of one type. Each call creates new instances. */
public final class ServiceCatalog<T extends CatalogEntry> {
  private final Supplier<List<ServiceLoader.Provider<T>>> providers;
  private final String noun;

  /**
   * The class path is searched once, at the first use.
   *
   * @param type the service; it must be public
   * @param noun what an error calls an entry, for example {@code workload}
   */
  public ServiceCatalog(Class<T> type, String noun) {
    this.providers =
        Suppliers.memoize(() -> ServiceLoader.load(type, type.getClassLoader()).stream().toList());
    this.noun = noun;
  }

  /** One instance of each class, sorted by name. */
  public List<T> all() {
    return providers.get().stream()
        .map(ServiceLoader.Provider::get)
        .sorted(Comparator.comparing(CatalogEntry::name))
        .toList();
  }

  /** All names, sorted. */
  public List<String> names() {
    return all().stream().map(CatalogEntry::name).toList();
  }

  /**
   * Returns the entry with this name.
   *
   * @throws UsageException if there is none
   */
  public T named(String name) {
    for (T entry : all()) {
      if (entry.name().equals(name)) {
        return entry;
      }
    }
    String hint = "there are " + String.join(", ", names());
    throw new UsageException("there is no " + noun + " " + Style.sanitize(name), hint);
  }
}
