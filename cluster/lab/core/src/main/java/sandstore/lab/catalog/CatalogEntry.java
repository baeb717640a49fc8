package sandstore.lab.catalog;

/**
 * An entry of a {@link ServiceCatalog}. A subclass needs a public constructor without arguments.
 */
public abstract class CatalogEntry {
  private final String name;
  private final String description;

  protected CatalogEntry(String name, String description) {
    this.name = name;
    this.description = description;
  }

  /** One word, as the user types it. */
  public final String name() {
    return name;
  }

  /** One line for lists. */
  public final String description() {
    return description;
  }
}
