package sandstore.lab.chaos.invariant;

import sandstore.lab.catalog.CatalogEntry;
import sandstore.lab.catalog.ServiceCatalog;
import sandstore.lab.chaos.workload.ClientObservation;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.wire.settings.TopologyKind;

/**
 * A property that must always hold. To add one, write a subclass with {@code @AutoService}. An
 * instance checks one cluster, and several threads call it.
 */
public abstract class Invariant extends CatalogEntry {
  static final ServiceCatalog<Invariant> CATALOG =
      new ServiceCatalog<>(Invariant.class, "invariant");

  /** The topologies that an invariant applies to. */
  enum Scope {
    ALL,
    RAFT
  }

  private final Scope scope;

  Invariant(String id, String description, Scope scope) {
    super(id, description);
    this.scope = scope;
  }

  final boolean appliesTo(TopologyKind topology) {
    return scope == Scope.ALL || topology == TopologyKind.RAFT;
  }

  /** Checks an event, with the views before and after it. */
  void onEvent(LabEvent event, ClusterView before, ClusterView after, InvariantFindings findings) {}

  /** Checks what a client saw. */
  void onObservation(ClientObservation observation, InvariantFindings findings) {}

  /** Runs about once per second. */
  void tick(InvariantContext context, InvariantFindings findings) throws InterruptedException {}

  /** Runs when all clients have stopped and all faults are healed. It has no time limit. */
  void finalCheck(InvariantContext context, InvariantFindings findings)
      throws InterruptedException {}
}
