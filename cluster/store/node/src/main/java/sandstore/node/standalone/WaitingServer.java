// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.ProtoUtils;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Failure;
import sandstore.proto.InitResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.LinkGate;
import sandstore.wire.RpcTap;
import sandstore.wire.Tls;
import sandstore.wire.server.GrpcServers;
import sandstore.wire.standalone.ClusterFile;

/**
 * The server of a node with an empty folder. To all other services it looks like a node that is
 * down.
 */
final class WaitingServer extends HandlerRegistry {
  private WaitingServer() {}

  /**
   * Listens on the node's own port.
   *
   * @throws IOException if the port is in use
   */
  static Server start(
      ClusterFile file,
      ClusterFile.Entry self,
      Tls tls,
      Executor handlers,
      ServerServiceDefinition hello)
      throws IOException {
    int port = self.address().getPort();
    Server server =
        GrpcServers.open(
                self.id(),
                file.listenAddress(self).at(port),
                tls,
                file.token(),
                new LinkGate(),
                RpcTap.SILENT,
                handlers,
                Set.of())
            .addService(hello)
            .fallbackHandlerRegistry(new WaitingServer())
            .build();
    try {
      return server.start();
    } catch (IOException e) {
      throw new IOException("cannot listen on port " + port + ": another program uses it", e);
    }
  }

  @Override
  public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
    var anyMessage = ProtoUtils.marshaller(InitResponse.getDefaultInstance());
    return ServerMethodDefinition.create(
        MethodDescriptor.newBuilder(anyMessage, anyMessage)
            .setType(MethodDescriptor.MethodType.UNKNOWN)
            .setFullMethodName(name)
            .build(),
        (call, headers) -> {
          var refusal =
              new DefiniteFailure(Failure.Code.UNREACHABLE, "this node is not a member yet")
                  .toStatus();
          call.close(
              refusal.getStatus(),
              Objects.requireNonNullElseGet(refusal.getTrailers(), Metadata::new));
          return new ServerCall.Listener<InitResponse>() {};
        });
  }
}
