// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.proto.Address;
import sandstore.proto.ElectRequest;
import sandstore.proto.FaultServiceGrpc;

@Tag("slow")
class ChannelsTest {
  private static final NodeId NODE = NodeId.of(1);

  @Test
  void aCallReachesAPeerThatHasJustRefusedAConnection() throws IOException {
    InetSocketAddress at = freeAddress();
    try (var channels =
        new Channels(NodeId.CLIENT, Token.random(), new LinkGate(), new RpcTap() {})) {
      var address =
          Address.newBuilder().setNode(NODE.name()).setHost(at.getAddress().getHostAddress());
      channels.follow(AddressBook.of(List.of(address.setPort(at.getPort()).build())));
      Server withoutServices = NettyServerBuilder.forAddress(at).build();
      try {
        assertThat(call(channels)).isEqualTo(Status.Code.UNAVAILABLE);
        withoutServices.start();

        channels.forgetFailedConnects();

        assertThat(call(channels)).isEqualTo(Status.Code.UNIMPLEMENTED);
      } finally {
        withoutServices.shutdownNow();
      }
    }
  }

  private static InetSocketAddress freeAddress() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort());
    }
  }

  private static Status.Code call(Channels channels) {
    var stub = FaultServiceGrpc.newBlockingStub(channels.free(NODE));
    return Status.fromThrowable(catchThrowable(() -> stub.elect(ElectRequest.getDefaultInstance())))
        .getCode();
  }
}
