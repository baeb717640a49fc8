// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;

/**
 * Nodes in the background of hosts that ssh reaches. Each host gets the lab and its own keys, in
 * {@code sandstore/ID} of the user's home. Nodes on one host share a zone, and take the next ports.
 */
@AutoService(Platform.class)
public class SshPlatform implements Platform {
  /** The script that copies, starts and stops. */
  public static final String SCRIPT = "hosts.sh";

  /** The script writes this file before it starts the first node. */
  public static final String STARTED = "started";

  @Override
  public String name() {
    return "ssh";
  }

  @Override
  public Set<String> options() {
    return Set.of("on");
  }

  /** The host of {@code [USER@]HOST}. */
  public static String hostOf(String login) {
    return login.substring(login.indexOf('@') + 1).toLowerCase(Locale.ROOT);
  }

  static String remoteFolder(String cluster) {
    return "sandstore/" + cluster;
  }

  @Override
  public List<ClusterFile.Entry> entries(String cluster, DeployOptions options) {
    List<String> hosts = options.hosts().stream().map(SshPlatform::hostOf).toList();
    List<String> distinct = hosts.stream().distinct().toList();
    String remote = remoteFolder(cluster);
    List<ClusterFile.Entry> entries = new ArrayList<>();
    for (NodeId node : options.nodeIds()) {
      int at = node.number() - 1;
      String host = hosts.get(at);
      entries.add(
          new ClusterFile.Entry(
              DeployFiles.address(
                  node, host, options.port() + Collections.frequency(hosts.subList(0, at), host)),
              "zone" + (distinct.indexOf(host) + 1),
              "ssh -o BatchMode=yes -o ConnectTimeout=5 -o ServerAliveInterval=5 %s %s/lab/lab-shell/lab node %s/%s"
                  .formatted(options.hosts().get(at), remote, remote, node),
              ""));
    }
    return entries;
  }

  @Override
  public List<String> gatewayHosts(DeployOptions options) {
    return options.hosts().stream().map(SshPlatform::hostOf).toList();
  }

  @Override
  public void write(ClusterFile file, DeployOptions options) throws IOException {
    String jar = System.getProperty("lab.jar", "");
    Path scripts = Path.of(System.getProperty("lab.root", "")).resolve("lab-shell");
    if (jar.isEmpty()) {
      throw new UsageException("only a lab that the script lab has started can copy itself");
    }
    Path lab = file.file().resolveSibling("lab");
    DeployFiles.write(lab.resolve("lab.jar"), Files.readAllBytes(Path.of(jar)), "rw-------");
    Path launcher =
        Files.exists(scripts.resolve("lab"))
            ? scripts.resolve("lab")
            : scripts.resolveSibling("lab");
    DeployFiles.write(lab.resolve("lab-shell/lab"), Files.readAllBytes(launcher), "rwx------");
    DeployFiles.write(
        lab.resolve("lab-shell/node.sh"),
        Files.readAllBytes(scripts.resolve("node.sh")),
        "rw-------");
    String nodes =
        options.nodeIds().stream()
            .map(node -> node + "=" + options.hosts().get(node.number() - 1))
            .collect(Collectors.joining(" "));
    String script =
        DeployFiles.fill(
            SCRIPT,
            Map.of("NODES", nodes, "REMOTE", remoteFolder(file.cluster()), "PLATFORM", name()));
    DeployFiles.write(
        file.file().resolveSibling(SCRIPT), script.getBytes(StandardCharsets.UTF_8), "rwx------");
  }

  @Override
  public String startLine(String folder) {
    return "sh " + folder + "/" + SCRIPT + " start";
  }
}
