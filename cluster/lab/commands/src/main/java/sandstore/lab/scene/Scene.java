package sandstore.lab.scene;

import java.util.List;
import sandstore.lab.catalog.CatalogEntry;
import sandstore.lab.catalog.ServiceCatalog;

/**
 * A situation from a paper, and the acts that lead to it. To add one, write a subclass with
 * {@code @AutoService}.
 */
public abstract class Scene extends CatalogEntry {
  static final ServiceCatalog<Scene> CATALOG = new ServiceCatalog<>(Scene.class, "scene");

  private final int nodes;

  Scene(String name, String title, int nodes) {
    super(name, title);
    this.nodes = nodes;
  }

  /** The number of nodes that it needs. All are voters, and node1 leads at the start. */
  final int nodes() {
    return nodes;
  }

  /** The acts, in the order in which {@code next} plays them. */
  abstract List<SceneStep> acts();

  /**
   * The names that it wants for its folders.
   *
   * @param index the last entry before the scene
   */
  abstract List<String> folders(long index);

  final List<String> actNames() {
    return acts().stream().map(SceneStep::name).toList();
  }
}
