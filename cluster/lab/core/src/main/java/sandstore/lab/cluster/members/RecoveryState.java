// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.members;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.event.LocalEvents;
import sandstore.lab.process.LabHome;
import sandstore.proto.Event;
import sandstore.proto.RecoveryConfirmed;
import sandstore.proto.RepairSettings;
import sandstore.wire.NodeId;
import sandstore.wire.file.DurableFiles;

/**
 * What the home holds for a forced recovery: the nodes' metadata, and whether the user has
 * confirmed the last one.
 */
public record RecoveryState(
    LabHome home, ClusterStateFile stateFile, FaultPublisher faults, LocalEvents labEvents) {
  public static final String METADATA = "raft";

  /** Those of the nodes whose metadata is still in the home. */
  public List<NodeId> withData(List<NodeId> nodes) {
    return nodes.stream()
        .filter(node ->
            !stateFile.nodeList().member(node).wiped()
                && Files.isDirectory(home.folder(node).resolve(METADATA)))
        .toList();
  }

  /** Whether garbage collection waits for {@link #confirm}. The home keeps this across restarts. */
  public boolean isUnconfirmed() {
    return !stateFile.isJoined() && Files.exists(marker());
  }

  /** Switches garbage collection on again. */
  public void confirm() throws IOException, InterruptedException {
    keepOrphans(false);
    labEvents.report(
        Event.newBuilder().setRecoveryConfirmed(RecoveryConfirmed.getDefaultInstance()));
  }

  public void keepOrphans(boolean keep) throws IOException, InterruptedException {
    if (keep) {
      DurableFiles.forceName(Files.createDirectories(home.nodes().recoveryFolder()));
      LabHome.replace(marker(), new byte[0]);
    } else {
      Files.deleteIfExists(marker());
    }
    publish();
  }

  /** Sends the nodes whether they must keep orphans. */
  public void publish() throws InterruptedException {
    RepairSettings settings = faults.repairSettings();
    if (settings.getKeepOrphans() != isUnconfirmed()) {
      faults.setRepairSettings(settings.toBuilder().setKeepOrphans(isUnconfirmed()).build());
    }
  }

  private Path marker() {
    return home.nodes().unconfirmedRecoveryFile();
  }
}
