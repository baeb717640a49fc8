// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.node;

import com.google.auto.service.AutoService;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.Journal;
import sandstore.node.journal.JournalContext;
import sandstore.node.membership.Membership;
import sandstore.node.topology.Topology;
import sandstore.proto.OwnRaftMessage;
import sandstore.proto.RpcDetail;
import sandstore.wire.Channels;
import sandstore.wire.events.RpcDescriber;
import sandstore.wire.settings.OwnRaftSettings;
import sandstore.wire.settings.TopologyKind;

/** The topology {@code raft} of a node that was started with a learner's program. */
@AutoService(Topology.class)
public final class OwnRaftTopology implements Topology {
  @Override
  public TopologyKind kind() {
    return TopologyKind.RAFT;
  }

  @Override
  public boolean isEnabled() {
    return OwnRaftSettings.ofThisProcess().isPresent();
  }

  @Override
  public Journal journal(JournalContext context, Channels channels, Membership membership) {
    return new OwnRaftJournal(context, channels, OwnRaftSettings.ofThisProcess().orElseThrow());
  }

  @Override
  public RpcDescriber describer() {
    return new RpcDescriber() {
      @Override
      public String kind(String method, @Nullable Object request) {
        return request instanceof OwnRaftMessage message ? message.getKind() : method;
      }

      @Override
      public @Nullable RpcDetail detail(Object message) {
        return message instanceof OwnRaftMessage own ? own.getDetail() : null;
      }
    };
  }
}
