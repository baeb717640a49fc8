package sandstore.node;

import java.io.IOException;
import java.nio.file.Path;
import sandstore.node.disk.Disk;
import sandstore.node.disk.FaultyDisk;
import sandstore.node.disk.FolderLock;
import sandstore.node.disk.NoFsyncDisk;
import sandstore.node.disk.PowerLossDisk;
import sandstore.node.fault.ActiveFaultConfig;
import sandstore.node.metrics.TimedDisk;
import sandstore.proto.NodeRule;
import sandstore.proto.Orders;
import sandstore.wire.settings.NodeSettings;

/**
 * The disk of a node, with its layers.
 *
 * @param systemDisk the innermost layer, for what is outside the node's folder
 * @param faultyDisk the layer that the fault configuration makes slow, full or broken
 * @param disk the outermost layer, which all other parts use
 * @param faultConfig the fault configuration that the lab wrote before the start
 * @param incarnation how often the node was started on this folder
 */
record NodeDisk(
    Disk systemDisk,
    FaultyDisk faultyDisk,
    TimedDisk timedDisk,
    NoFsyncDisk disk,
    Orders faultConfig,
    long incarnation) {
  /** Locks the folder, applies the disk's faults, and checks whose folder it is. */
  static NodeDisk open(NodeSettings settings, Disk systemDisk, OpenParts parts) throws IOException {
    Path folder = settings.folder();
    parts.add(FolderLock.take(folder));

    Orders faultConfig =
        Orders.parseFrom(systemDisk.readAll(folder.resolve(NodeSettings.FAULT_CONFIG_FILE)));
    NodeRule rule = ActiveFaultConfig.ruleFor(faultConfig, settings.node());
    FaultyDisk faultyDisk = new FaultyDisk(systemDisk);
    faultyDisk.setFault(ActiveFaultConfig.diskFault(rule));
    TimedDisk timedDisk = new TimedDisk(faultyDisk);
    NoFsyncDisk disk = new NoFsyncDisk(PowerLossDisk.open(timedDisk, folder));
    disk.skipForce(rule.getUnsafeFsync());
    long incarnation = NodeIdentity.begin(disk, settings).incarnation();
    return new NodeDisk(systemDisk, faultyDisk, timedDisk, disk, faultConfig, incarnation);
  }
}
