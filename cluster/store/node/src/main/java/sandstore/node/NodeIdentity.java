package sandstore.node;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Properties;
import sandstore.node.disk.Disk;
import sandstore.wire.settings.NodeSettings;

/**
 * The owner of a node's folder, in its file {@code identity}. A node refuses the folder of another
 * cluster or node, and a folder that has lost this file: its term, vote and log may be lost too.
 *
 * @param incarnation how often the node was started on this folder, from 1
 */
record NodeIdentity(String cluster, String node, long incarnation) {
  private static final String FILE = "identity";

  /**
   * Checks the identity, and makes the next incarnation durable.
   *
   * @throws IOException also if the folder does not belong to this node; nothing was changed
   */
  static NodeIdentity begin(Disk disk, NodeSettings settings) throws IOException {
    Path file = settings.folder().resolve(FILE);
    if (disk.exists(settings.folder().resolve(NodeSettings.RETIRED_FILE))) {
      throw new IOException(
          settings.node()
              + " was removed from the cluster and does not come back with this folder");
    }
    long before = 0;
    if (disk.exists(file)) {
      NodeIdentity found = read(disk, file);
      if (!found.cluster.equals(settings.cluster()) || !found.node.equals(settings.node().name())) {
        throw new IOException(
            "the folder %s belongs to %s of cluster %s; use another home, or reset this one, which discards all its files"
                .formatted(settings.folder(), found.node, found.cluster));
      }
      before = found.incarnation;
    } else if (!settings.fresh()) {
      throw new IOException(
          settings.node()
              + " has lost its folder's identity: it may have forgotten its vote and its log."
              + " It must come back as a new peer");
    }
    NodeIdentity now = new NodeIdentity(settings.cluster(), settings.node().name(), before + 1);
    disk.writeAtomically(file, now.toText().getBytes(StandardCharsets.UTF_8));
    return now;
  }

  private String toText() {
    return "cluster=" + cluster + "\nnode=" + node + "\nincarnation=" + incarnation + "\n";
  }

  private static NodeIdentity read(Disk disk, Path file) throws IOException {
    Properties p = new Properties();
    p.load(new ByteArrayInputStream(disk.readAll(file)));
    try {
      return new NodeIdentity(
          p.getProperty("cluster", ""),
          p.getProperty("node", ""),
          Long.parseLong(p.getProperty("incarnation", "")));
    } catch (NumberFormatException e) {
      throw new IOException("the file " + file + " is damaged");
    }
  }
}
