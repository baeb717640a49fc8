// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import com.google.auto.service.AutoService;
import com.google.common.base.Joiner;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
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

  private static final String JAR = "lab/lab.jar";
  private static final String LAUNCHER = "lab/lab-shell/lab";
  private static final String NODE_SCRIPT = "lab/lab-shell/node.sh";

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
  public List<ClusterFile.Entry> entries(
      String cluster, DeployOptions options, List<ClusterFile.Entry> earlier) {
    SortedMap<NodeId, String> logins = options.logins();
    String remote = remoteFolder(cluster);
    return HostSlots.of(Maps.transformValues(logins, SshPlatform::hostOf), options.port(), earlier)
        .stream()
        .map(slot ->
            new ClusterFile.Entry(
                slot.address(),
                slot.zone(),
                "ssh -o BatchMode=yes -o ConnectTimeout=5 -o ServerAliveInterval=5 %s %s/lab/lab-shell/lab node %s/%s"
                    .formatted(logins.get(slot.id()), remote, remote, slot.id()),
                ""))
        .toList();
  }

  @Override
  public List<String> gatewayHosts(DeployOptions options) {
    return options.logins().values().stream().map(SshPlatform::hostOf).toList();
  }

  @Override
  public List<String> generatedFiles(ClusterFile file, List<NodeId> nodes) {
    return List.of(SCRIPT, JAR, LAUNCHER, NODE_SCRIPT);
  }

  @Override
  public void write(ClusterFile file, DeployOptions options) throws IOException {
    String jar = System.getProperty("lab.jar", "");
    Path scripts = Path.of(System.getProperty("lab.root", "")).resolve("lab-shell");
    if (jar.isEmpty()) {
      throw new UsageException("to copy the lab to hosts, start it with the script lab-shell/lab");
    }
    Path folder = file.file().resolveSibling("");
    DeployFiles.write(folder, JAR, Files.readAllBytes(Path.of(jar)), DeployFiles.PRIVATE);
    Path launcher =
        Files.exists(scripts.resolve("lab"))
            ? scripts.resolve("lab")
            : scripts.resolveSibling("lab");
    DeployFiles.write(folder, LAUNCHER, Files.readAllBytes(launcher), "rwx------");
    DeployFiles.write(
        folder, NODE_SCRIPT, Files.readAllBytes(scripts.resolve("node.sh")), DeployFiles.PRIVATE);
    String nodes = Joiner.on(' ').withKeyValueSeparator('=').join(options.logins());
    String script =
        DeployFiles.fill(
            SCRIPT,
            Map.of("NODES", nodes, "REMOTE", remoteFolder(file.cluster()), "PLATFORM", name()));
    DeployFiles.write(folder, SCRIPT, script.getBytes(StandardCharsets.UTF_8), "rwx------");
  }

  @Override
  public String startLine(String folder) {
    return "sh " + folder + "/" + SCRIPT + " start";
  }
}
