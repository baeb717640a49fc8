// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metrics;

import java.util.Set;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.ConduitRequest;
import sandstore.proto.FileServiceGrpc;
import sandstore.proto.LatencyReport;
import sandstore.proto.MetadataServiceGrpc;
import sandstore.proto.ProbeRequest;
import sandstore.wire.NodeId;

/** Decides which requests show that a client uses the store. Pure. */
final class ClientUse {
  private static final Set<String> SERVICES =
      Set.of(
          FileServiceGrpc.SERVICE_NAME,
          MetadataServiceGrpc.SERVICE_NAME,
          ChunkServiceGrpc.SERVICE_NAME);

  private ClientUse() {}

  /** Whether a call is about files, and comes neither from a node nor from the lab. */
  static boolean isClientCall(String service, NodeId caller) {
    return SERVICES.contains(service) && !caller.isNode() && !caller.equals(NodeId.LAB);
  }

  /** An unused client still watches slow nodes. */
  static boolean isBackground(Object request) {
    return request instanceof LatencyReport
        || request instanceof ProbeRequest
        || request instanceof ConduitRequest;
  }
}
