package sandstore.node.topology;

import com.google.auto.service.AutoService;
import sandstore.node.journal.Journal;
import sandstore.node.journal.JournalContext;
import sandstore.node.journal.LocalJournal;
import sandstore.node.membership.Membership;
import sandstore.wire.Channels;
import sandstore.wire.settings.TopologyKind;

/** One node: metadata in a local log, forced before the answer. */
@AutoService(Topology.class)
public final class BasicTopology implements Topology {
  @Override
  public TopologyKind kind() {
    return TopologyKind.BASIC;
  }

  @Override
  public Journal journal(JournalContext context, Channels channels, Membership membership) {
    return new LocalJournal(context);
  }
}
