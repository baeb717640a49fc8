// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import com.google.auto.service.AutoService;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
  public List<String> generatedFiles() {
    return List.of("compose.yaml");
  }

  @Override
  public void write(ClusterFile file, DeployOptions options) throws IOException {
    Path folder = file.file().resolveSibling("");
    String inside = DeployFiles.inside(file, NodeId::name, options.port()).text();
    for (NodeId owner : Iterables.concat(options.nodeIds(), List.of(Deployment.GATEWAY))) {
      Path config = folder.resolve("config").resolve(owner.name());
      DeployFiles.write(config.resolve(ClusterFile.NAME), inside);
      for (Path key : DeployFiles.keysOf(file, owner)) {
        DeployFiles.write(
            config.resolve("keys").resolve(key.getFileName()),
            Files.readAllBytes(key),
            "rw-------");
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
    DeployFiles.write(folder.resolve("compose.yaml"), text.toString());
    if (!Files.exists(folder.resolve(".env"))) { // the user may have added variables
      DeployFiles.write(
          folder.resolve(".env"), "COMPOSE_PROJECT_NAME=sandstore-" + file.cluster() + "\n");
    }
  }

  @Override
  public String startLine(String folder) {
    return "docker compose --project-directory %s up --detach".formatted(folder);
  }
}
