// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;

/** A way to run nodes. A new one is a class with {@code @AutoService(Platform.class)}. */
public interface Platform {
  /** The word after {@code lab deploy}. */
  String name();

  /** The options that it has besides {@code replicas}, {@code port} and {@code gateway-host}. */
  Set<String> options();

  /**
   * The nodes as a lab on this machine reaches them.
   *
   * @param earlier those of the last deployment; their ports are 0 if {@code --port} has changed
   */
  List<ClusterFile.Entry> entries(
      String cluster, DeployOptions options, List<ClusterFile.Entry> earlier);

  /** The names under which programs reach the gateway there. */
  default List<String> gatewayHosts(DeployOptions options) {
    return List.of();
  }

  /** The names of the files that {@link #write} replaces for these nodes, in the folder. */
  List<String> generatedFiles(ClusterFile file, List<NodeId> nodes);

  /** Writes its files beside the cluster file. The keys exist. */
  void write(ClusterFile file, DeployOptions options) throws IOException;

  /** The shell line that starts the nodes of this folder, or applies a change. */
  String startLine(String folder);
}
