// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;

/**
 * Like ssh, but each node is a service of the user's systemd, which restarts it. It needs no root.
 */
@AutoService(Platform.class)
public final class SystemdPlatform extends SshPlatform {
  @Override
  public String name() {
    return "systemd";
  }

  @Override
  public List<String> generatedFiles(ClusterFile file, List<NodeId> nodes) {
    return Stream.concat(
            super.generatedFiles(file, nodes).stream(),
            nodes.stream().map(node -> unit(file, node)))
        .toList();
  }

  private static String unit(ClusterFile file, NodeId node) {
    return "sandstore-" + file.cluster() + "-" + node + ".service";
  }

  @Override
  public void write(ClusterFile file, DeployOptions options) throws IOException {
    super.write(file, options);
    for (NodeId node : options.nodeIds()) {
      DeployFiles.write(
          file.file().resolveSibling(""),
          unit(file, node),
          DeployFiles.fill(
              "node.service", Map.of("NODE", node, "REMOTE", remoteFolder(file.cluster()))));
    }
  }
}
