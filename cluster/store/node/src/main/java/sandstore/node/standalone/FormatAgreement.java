// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import java.util.Collection;
import java.util.Map;
import sandstore.proto.HelloResponse;
import sandstore.wire.NodeId;

/** Decides which format a node uses, so that versions can be mixed during an upgrade. Pure. */
final class FormatAgreement {
  private FormatAgreement() {}

  /**
   * Returns the format from now on. A node follows any peer that has a higher one. The leader
   * raises it when all other members have just answered that they know a higher one.
   *
   * @param newest the newest format that this program knows. A higher result means that the node
   *     must halt
   * @param others the members except this node
   */
  static int next(
      int format,
      int newest,
      boolean leads,
      Collection<NodeId> others,
      Map<NodeId, HelloResponse> answers) {
    int used =
        answers.values().stream().mapToInt(HelloResponse::getFormat).reduce(format, Math::max);
    int known =
        others.stream()
            .mapToInt(node ->
                answers.getOrDefault(node, HelloResponse.getDefaultInstance()).getNewestFormat())
            .reduce(newest, Math::min);
    return leads ? Math.max(used, known) : used;
  }
}
