// SPDX-License-Identifier: Apache-2.0
package sandstore.node;

import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import sandstore.node.disk.SystemDisk;
import sandstore.node.fault.ActiveFaultConfig;
import sandstore.proto.Orders;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.settings.NodeSettings;

/**
 * Who configures a node: the lab that has started it, or the node itself if it runs without one.
 */
public interface Operator {
  /** The lab writes the first configuration to a file, and may send any later one. */
  Operator LAB =
      new Operator() {
        @Override
        public ClusterClock openClock(NodeSettings settings) throws IOException {
          Path file = settings.tokenFile().resolveSibling(NodeSettings.CLOCK_FILE);
          return new SystemDisk().exists(file) ? ClusterClock.open(file) : ClusterClock.REAL;
        }
      };

  /** Opens the clock of the node's timers. Only a lab has one that can stop. The node closes it. */
  default ClusterClock openClock(NodeSettings settings) throws IOException {
    return ClusterClock.REAL;
  }

  /** Applies the first fault configuration, before the node opens a socket. */
  default void configure(ActiveFaultConfig faults, Orders fromFile) {
    faults.apply(fromFile);
  }

  /** Handles a fault configuration from a lab, and returns the active version. */
  default long obey(ActiveFaultConfig faults, Orders sent) {
    return faults.apply(sent);
  }

  /** Returns the services that the node offers, given its usual ones. */
  default List<ServerServiceDefinition> services(List<ServerServiceDefinition> usual) {
    return usual;
  }

  /** Whether the node may take another port if its own is in use. */
  default boolean allowsOtherPort() {
    return true;
  }

  /** Gets the reason just before the node halts. A lab reads it from the events instead. */
  default void beforeHalt(String reason) {}
}
