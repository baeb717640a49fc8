// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.shared;

import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.Style;
import sandstore.wire.text.English;

/** Puts the cluster's number of copies into words. */
public final class CopiesText {
  private CopiesText() {}

  /** One line. It also says if the nodes are too few for that number, or allow a safer one. */
  public static String of(Cluster cluster) {
    int copies = cluster.copies();
    int nodes = storingNodes(cluster);
    String line = "the cluster keeps " + English.count(copies, "copy") + " of each chunk";
    if (nodes < copies) {
      return line
          + Style.WARN.of(
              ", but only " + English.count(nodes, "node stores", "nodes store") + " chunks");
    }
    int usual = Math.min(3, nodes);
    return copies < usual ? line + Style.DIM.of(" (copies " + usual + " raises that)") : line;
  }

  /** The members without the witnesses. */
  public static int storingNodes(Cluster cluster) {
    return (int) cluster.nodes().stream().filter(cluster.view().sites()::storesChunks).count();
  }
}
