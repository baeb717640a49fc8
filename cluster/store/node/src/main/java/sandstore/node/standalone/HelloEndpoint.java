// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;
import java.util.function.Supplier;
import sandstore.proto.HelloRequest;
import sandstore.proto.HelloResponse;
import sandstore.proto.InitRequest;
import sandstore.proto.InitResponse;
import sandstore.proto.StandaloneServiceGrpc;
import sandstore.wire.StoreException;
import sandstore.wire.clock.RealTime;
import sandstore.wire.server.ClientRights;

/** The gRPC service by which peers, labs and clients learn about this node. */
@RealTime("a node without a lab has no other clock")
final class HelloEndpoint extends StandaloneServiceGrpc.StandaloneServiceImplBase {
  private final Supplier<HelloResponse.Builder> state;
  private final PeerBook peers;
  private final Consumer<InitRequest> init;

  HelloEndpoint(Supplier<HelloResponse.Builder> state, PeerBook peers, Consumer<InitRequest> init) {
    this.state = state;
    this.peers = peers;
    this.init = init;
  }

  /** The service, with the check of the caller's certificate. */
  ServerServiceDefinition guarded() {
    return ServerInterceptors.intercept(this, new ClientRights());
  }

  @Override
  public void hello(HelloRequest request, StreamObserver<HelloResponse> to) {
    if (request.hasFrom() && ClientRights.isPrivileged()) {
      peers.announced(request.getFrom());
    }
    to.onNext(
        state.get().setNanos(System.nanoTime()).setAtMillis(System.currentTimeMillis()).build());
    to.onCompleted();
  }

  @Override
  public void init(InitRequest request, StreamObserver<InitResponse> to) {
    try {
      init.accept(request);
    } catch (StoreException e) {
      to.onError(e.toStatus());
      return;
    }
    to.onNext(InitResponse.getDefaultInstance());
    to.onCompleted();
  }
}
