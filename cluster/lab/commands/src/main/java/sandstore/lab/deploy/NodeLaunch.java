// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import sandstore.lab.LabSettings;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PlacementName;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.KeyValueFile;
import sandstore.wire.standalone.MemberKey;

/**
 * The start of {@code lab node}: checks, and the files from which {@code node.sh} starts the JVM.
 *
 * @param folder absolute
 */
public record NodeLaunch(Path folder, ClusterFile file, ClusterFile.Entry node) {
  /**
   * Reads the cluster file.
   *
   * @param name such as {@code node2} or {@code node-2}
   */
  public static NodeLaunch of(Path folder, Path clusterFile, String name) throws IOException {
    if (!Files.exists(clusterFile)) {
      throw new UsageException(
          "there is no cluster file " + clusterFile,
          "lab deploy writes one, and --cluster FILE names it");
    }
    ClusterFile file = ClusterFile.read(clusterFile);
    NodeId id = new NodeId(name.toLowerCase(Locale.ROOT).replace("node-", "node"));
    return new NodeLaunch(
        folder,
        file,
        file.entry(id)
            .orElseThrow(() ->
                new UsageException(
                    file.file() + " has no node " + Style.sanitize(name),
                    "name one: --name " + file.nodes().get(0).id())));
  }

  /**
   * Changes nothing.
   *
   * @throws IOException with one line that says why the node would not start
   */
  public void check() throws IOException {
    file.credentials(node.id()).check();
    var unused = file.token();
    if (!PlacementName.all().contains(file.settings().placement())) {
      throw new IOException(
          file.file() + ": placement must be one of " + String.join(", ", PlacementName.all()));
    }
    requireOwnData();
    if (staysRemoved()) {
      throw new IOException(
          node.id()
              + " was removed from the cluster; if you move "
              + folder.resolve("data")
              + " away, it joins as a new member");
    }
    int port = node.address().getPort();
    InetSocketAddress at = file.listenAddress(node).at(port);
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(at);
    } catch (IOException e) {
      throw new IOException("cannot listen on port " + port + ": " + e.getMessage(), e);
    }
  }

  private boolean isRetired() {
    return Files.exists(folder.resolve("data").resolve(NodeSettings.RETIRED_FILE));
  }

  /** Whether the node was removed from the cluster, and no later deployment has added it again. */
  public boolean staysRemoved() throws IOException {
    return isRetired()
        && !new MemberKey(folder.resolve("data"), file.credentials(node.id())).isReplaced();
  }

  /**
   * Renames the data of a removed node that was added again, so that the node starts empty. It
   * deletes nothing.
   *
   * @return the new path; empty if there is no such data
   */
  public Optional<Path> setOldDataAside() throws IOException {
    if (!isRetired() || staysRemoved()) {
      return Optional.empty();
    }
    int number = 1;
    while (Files.exists(folder.resolve("removed-" + number))) {
      number++;
    }
    return Optional.of(Files.move(folder.resolve("data"), folder.resolve("removed-" + number)));
  }

  /** The node checks this too, but only after {@code start} has reported that it runs. */
  private void requireOwnData() throws IOException {
    Path data = folder.resolve("data");
    if (!Files.exists(data.resolve("identity"))) {
      return;
    }
    KeyValueFile identity = new KeyValueFile(data.resolve("identity"));
    String owner = identity.text("node", node.id().name());
    String cluster = identity.text("cluster", file.cluster());
    if (!owner.equals(node.id().name()) || !cluster.equals(file.cluster())) {
      throw new IOException(
          "%s belongs to %s of cluster %s; if you move it away, %s joins as a new member"
              .formatted(data, owner, cluster, node.id()));
    }
  }

  /**
   * Writes {@code java}, {@code java.args}, {@code options} and {@code managed} to the run folder.
   */
  public void write(LabSettings settings, boolean managed) throws IOException {
    LabHome.makeFolder(folder);
    Path run = Files.createDirectories(folder.resolve("run"));
    List<String> words = new ArrayList<>(settings.nodeFlags());
    words.addAll(List.of("-cp", settings.classPath()));
    Charset names = Charset.forName(System.getProperty("native.encoding"));
    Files.write(
        run.resolve("java.args"),
        words.stream()
            .map(word -> '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"')
            .toList(),
        names);
    Files.write(run.resolve("java"), List.of(settings.java().toString()), names);
    Files.write(run.resolve("options"), List.of(file.file().toString(), node.id().name()), names);
    if (managed) {
      Files.write(run.resolve("managed"), new byte[0]);
    } else {
      Files.deleteIfExists(run.resolve("managed"));
    }
  }
}
