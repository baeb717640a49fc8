// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster;

import java.time.Instant;
import sandstore.lab.cluster.members.RecoveryState;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.cluster.state.NodeList;
import sandstore.lab.event.LocalEvents;
import sandstore.proto.AdminState;
import sandstore.proto.Event;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;

/** Puts what only the lab knows into the event stream, for the list of problems. Thread-safe. */
final class AdminStateReporter {
  private final ClusterStateFile stateFile;
  private final ClusterMode mode;
  private final RecoveryState recovery;
  private final LocalEvents labEvents;
  private AdminState reported = AdminState.getDefaultInstance();

  AdminStateReporter(
      ClusterStateFile stateFile, ClusterMode mode, RecoveryState recovery, LocalEvents labEvents) {
    this.stateFile = stateFile;
    this.mode = mode;
    this.recovery = recovery;
    this.labEvents = labEvents;
  }

  synchronized void reportIfChanged() {
    AdminState now = read();
    if (!now.equals(reported)) {
      reported = now;
      labEvents.report(Event.newBuilder().setAdminState(now));
    }
  }

  private AdminState read() {
    AdminState.Builder state =
        AdminState.newBuilder()
            .setJoined(stateFile.isJoined())
            .setOwnRaft(stateFile.hasOwnRaft())
            .setRecoveryUnconfirmed(recovery.isUnconfirmed());
    NodeList members = stateFile.nodeList();
    for (NodeId node : members.nodes()) {
      if (members.member(node).pending() == NodeList.PendingRole.VOTER) {
        state.addAwaitingVote(node.name());
      }
      if (mode.joined().filter(joined -> !hasCommand(joined.file(), node)).isPresent()) {
        state.addUncontrolled(node.name());
      }
    }
    mode.hosts().expiries().old(Instant.now()).ifPresent(state::setOldCertificates);
    return state.build();
  }

  private static boolean hasCommand(ClusterFile file, NodeId node) {
    return file.entry(node).filter(entry -> !entry.command().isEmpty()).isPresent();
  }
}
