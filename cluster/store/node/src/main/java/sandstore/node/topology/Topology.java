package sandstore.node.topology;

import java.util.ServiceLoader;
import sandstore.node.journal.Journal;
import sandstore.node.journal.JournalContext;
import sandstore.node.membership.HeartbeatSchedule;
import sandstore.node.membership.Membership;
import sandstore.wire.Channels;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.TopologyKind;

/** Chooses the journal and the heartbeats of a node. Found by {@link ServiceLoader}. */
public interface Topology {
  TopologyKind kind();

  /** The journal that orders this topology's operations; not yet started. */
  Journal journal(JournalContext context, Channels channels, Membership membership);

  /** How the nodes send heartbeats. */
  default HeartbeatSchedule heartbeats(NodeSettings settings) {
    return HeartbeatSchedule.PLAIN;
  }

  /**
   * @throws IllegalArgumentException when there is none of that name
   */
  static Topology named(String name) {
    return ServiceLoader.load(Topology.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(t -> t.kind().toString().equals(name))
        .findAny()
        .orElseThrow(() -> new IllegalArgumentException("no topology is called " + name));
  }
}
