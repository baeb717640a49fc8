// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;

/**
 * A StatefulSet of nodes and one gateway. The lab stays outside: it forwards a port to each pod,
 * and runs {@code kubectl exec}. All pods have one template, so each mounts the keys of all nodes.
 */
@AutoService(Platform.class)
public final class KubernetesPlatform implements Platform {
  private static final String MANIFESTS = "kubernetes.yaml";

  @Override
  public String name() {
    return "kubernetes";
  }

  @Override
  public Set<String> options() {
    return Set.of("nodes", "image", "namespace", "disk");
  }

  private static String pod(NodeId node) {
    return "node-" + node.number();
  }

  @Override
  public List<ClusterFile.Entry> entries(
      String cluster, DeployOptions options, List<ClusterFile.Entry> earlier) {
    String kubectl = "kubectl --namespace " + options.namespace();
    return options.nodeIds().stream()
        .map(node ->
            new ClusterFile.Entry(
                DeployFiles.address(node, "127.0.0.1", options.port() + node.number()),
                "zone" + node.number(),
                kubectl + " exec -i " + pod(node) + " -- lab node /data",
                kubectl
                    + " port-forward --address 127.0.0.1 pod/"
                    + pod(node)
                    + " "
                    + (options.port() + node.number())
                    + ":"
                    + options.port()))
        .toList();
  }

  @Override
  public List<String> gatewayHosts(DeployOptions options) {
    String service = "gateway." + options.namespace();
    return List.of("gateway", service, service + ".svc", service + ".svc.cluster.local");
  }

  @Override
  public List<String> generatedFiles(ClusterFile file, List<NodeId> nodes) {
    return List.of(MANIFESTS);
  }

  @Override
  public void write(ClusterFile file, DeployOptions options) throws IOException {
    String inside = DeployFiles.inside(file, node -> pod(node) + ".node", options.port()).text();
    Map<String, Object> values = new HashMap<>();
    values.put("NAMESPACE", options.namespace());
    values.put("IMAGE", options.image());
    values.put("NODES", options.nodes());
    values.put("PORT", options.port());
    values.put("GATEWAY_PORT", Deployment.GATEWAY_PORT);
    values.put("GATEWAY_HOSTS", String.join(",", options.gatewayHosts()));
    values.put("DISK", options.disk());
    values.put(
        "CLUSTER_FILE",
        inside
            .replace("keys = keys", "keys = ../keys")
            .indent(4)
            .replaceAll("(?m) +$", "")
            .stripTrailing());
    values.put(
        "NODE_KEYS",
        secret(
            options.nodeIds().stream()
                .flatMap(node -> DeployFiles.keysOf(file, node).stream())
                .distinct()
                .toList()));
    values.put("GATEWAY_KEYS", secret(DeployFiles.keysOf(file, Deployment.GATEWAY)));
    DeployFiles.write(
        file.file().resolveSibling(""), MANIFESTS, DeployFiles.fill(MANIFESTS, values));
  }

  private static String secret(List<Path> files) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path file : files) {
      lines.add(
          "  "
              + file.getFileName()
              + ": "
              + Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
    }
    return String.join("\n", lines);
  }

  @Override
  public String startLine(String folder) {
    return "kubectl apply -f " + folder + "/" + MANIFESTS;
  }
}
