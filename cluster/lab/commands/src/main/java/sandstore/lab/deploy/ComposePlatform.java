// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import com.google.auto.service.AutoService;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;

/**
 * A container for each node and one for the gateway, on one machine. They run as the user, so that
 * they can read their keys. Each mounts only its own keys, and keeps its data in the folder.
 */
@AutoService(Platform.class)
public final class ComposePlatform implements Platform {
  @Override
  public String name() {
    return "compose";
  }

  @Override
  public Set<String> options() {
    return Set.of("nodes", "image");
  }

  @Override
  public List<ClusterFile.Entry> entries(
      String cluster, DeployOptions options, List<ClusterFile.Entry> earlier) {
    return options.nodeIds().stream()
        .map(node ->
            new ClusterFile.Entry(
                DeployFiles.address(node, "127.0.0.1", options.port() + node.number()),
                "zone" + node.number(),
                "docker compose exec -T " + node + " lab node /data",
                ""))
        .toList();
  }

  @Override
  public List<String> gatewayHosts(DeployOptions options) {
    return List.of("gateway");
  }

  @Override
  public List<String> generatedFiles(ClusterFile file, List<NodeId> nodes) {
    List<String> names = new ArrayList<>(List.of("compose.yaml"));
    for (NodeId owner : Iterables.concat(nodes, List.of(Deployment.GATEWAY))) {
      names.add(clusterFileOf(owner));
      DeployFiles.keysOf(file, owner).forEach(key -> names.add(copyOf(key, owner)));
    }
    return names;
  }

  private static String clusterFileOf(NodeId owner) {
    return "config/" + owner + "/" + ClusterFile.NAME;
  }

  private static String copyOf(Path key, NodeId owner) {
    return "config/" + owner + "/keys/" + key.getFileName();
  }

  @Override
  public void write(ClusterFile file, DeployOptions options) throws IOException {
    Path folder = file.file().resolveSibling("");
    String inside = DeployFiles.inside(file, NodeId::name, options.port()).text();
    for (NodeId owner : Iterables.concat(options.nodeIds(), List.of(Deployment.GATEWAY))) {
      DeployFiles.write(folder, clusterFileOf(owner), inside);
      for (Path key : DeployFiles.keysOf(file, owner)) {
        DeployFiles.write(folder, copyOf(key, owner), Files.readAllBytes(key), DeployFiles.PRIVATE);
      }
    }
    String user =
        Files.getAttribute(file.file(), "unix:uid")
            + ":"
            + Files.getAttribute(file.file(), "unix:gid");
    StringBuilder text =
        new StringBuilder(
            DeployFiles.fill(
                "compose.yaml",
                Map.of(
                    "GATEWAY_HOSTS",
                    String.join(",", options.gatewayHosts()),
                    "IMAGE",
                    options.image(),
                    "USER",
                    user,
                    "GATEWAY_PORT",
                    Deployment.GATEWAY_PORT)));
    for (NodeId node : options.nodeIds()) {
      Files.createDirectories(folder.resolve("data").resolve(node.name())); // or root would make it
      text.append(
          DeployFiles.fill(
              "compose-node.yaml",
              Map.of(
                  "NODE",
                  node,
                  "PORT",
                  options.port(),
                  "FORWARDED",
                  options.port() + node.number())));
    }
    DeployFiles.write(folder, "compose.yaml", text.toString());
    if (!Files.exists(folder.resolve(".env"))) { // the user may have added variables
      DeployFiles.write(folder, ".env", "COMPOSE_PROJECT_NAME=sandstore-" + file.cluster() + "\n");
    }
  }

  @Override
  public String startLine(String folder) {
    return "docker compose --project-directory %s up --detach".formatted(folder);
  }
}
