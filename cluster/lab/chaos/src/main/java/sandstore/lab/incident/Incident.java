package sandstore.lab.incident;

import java.util.List;
import sandstore.lab.catalog.CatalogEntry;
import sandstore.lab.catalog.ServiceCatalog;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.ClusterView;

/**
 * One kind of hidden fault. To add one, write a subclass with {@code @AutoService}. An instance is
 * injected at most once.
 */
public abstract class Incident extends CatalogEntry {
  static final ServiceCatalog<Incident> CATALOG = new ServiceCatalog<>(Incident.class, "incident");

  private final String evidence;

  Incident(String name, String description, String evidence) {
    super(name, description);
    this.evidence = evidence;
  }

  /** Describes the events that show this fault. */
  final String evidence() {
    return evidence;
  }

  /**
   * Where the fault can occur now: nodes, or links such as {@code node1 -> node2}. By default, the
   * running followers. Pure.
   */
  List<String> places(ClusterView view) {
    String leader = view.leader().map(l -> l.id().name()).orElse("");
    return runningNodes(view).stream().filter(n -> !n.equals(leader)).toList();
  }

  static List<String> runningNodes(ClusterView view) {
    return view.running().stream().map(n -> n.id().name()).sorted().toList();
  }

  /** Whether the event shows this fault at this place. Pure. */
  abstract boolean isShownBy(IncidentTrace trace, String place);

  /** Whether all files survive the fault at this place. */
  boolean losesNothing(Cluster cluster, String place) {
    return true;
  }

  /**
   * Injects the fault, hidden from the user.
   *
   * @param file a file of the incident's own
   */
  abstract void inject(Cluster cluster, String place, String file) throws InterruptedException;

  /** Stops any threads that {@link #inject} started. It does not heal the cluster. */
  void stop() throws InterruptedException {}

  /** The solution, for example {@code the disk of node3 was full}. */
  abstract String explain(String place);
}
