package sandstore.lab.cluster;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sandstore.lab.process.DiskDamage;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.error.FileErrors;
import sandstore.wire.unsynced.PowerFailure;

/** Damages and wipes the disks of nodes. */
public record DiskCommands(
    NodeProcesses processes, ProcessControl control, ClusterStateFile stateFile) {

  /**
   * Kills the nodes at once, then removes what they had not forced to disk. An exited node loses
   * its unforced data too.
   *
   * @return what each node lost
   */
  public Map<NodeId, PowerFailure> losePower(List<NodeId> nodes) throws InterruptedException {
    control.losePower(nodes);
    Map<NodeId, PowerFailure> lost = new LinkedHashMap<>();
    for (NodeId node : nodes) {
      try {
        lost.put(node, processes.powerCut(node));
      } catch (IOException e) {
        throw failed(
            "the power of " + node + " was cut, but not everything was taken from its disk", e);
      }
    }
    return lost;
  }

  /**
   * Damages files of a node, running or not. Returns the damaged places; none if it has no such
   * file.
   */
  public List<DiskDamage.Place> corrupt(NodeId node, DiskDamage damage) {
    try {
      return processes.corrupt(node, damage);
    } catch (IOException e) {
      throw failed("the disk of " + node + " cannot be written", e);
    }
  }

  /**
   * Deletes the data of an exited node. A Raft node loses its vote and its log, so it must rejoin
   * as a new generation.
   */
  public void wipe(NodeId node) {
    if (processes.process(node).isPresent()) {
      throw new UsageException(node + " is running", "stop " + node + " first");
    }
    if (stateFile.spec().isRaft()) {
      stateFile.change(
          nodeList -> nodeList.changed(node, NodeList.Member::asWiped)); // before the data is gone
    }
    try {
      processes.wipe(node);
    } catch (IOException e) {
      throw failed("the data of " + node + " cannot be removed", e);
    }
  }

  private static DefiniteFailure failed(String why, IOException e) {
    return new DefiniteFailure(Failure.Code.INTERNAL, why + ": " + FileErrors.describe(e), e);
  }
}
