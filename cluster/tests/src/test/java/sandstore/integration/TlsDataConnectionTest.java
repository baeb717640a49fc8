// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Channel;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.proto.Address;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.ConduitRequest;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.Tls;
import sandstore.wire.TlsCredentials;
import sandstore.wire.Token;
import sandstore.wire.data.DataConnection;
import sandstore.wire.data.DataConnectionHandshake;
import sandstore.wire.data.DataConnectionPool;

/** Data connections with mutual TLS, on the gRPC port of a real node. */
@Tag("slow")
final class TlsDataConnectionTest {
  private static final NodeId NODE = NodeId.of(1);
  private static final NodeId ALICE = new NodeId("alice");

  @TempDir Path folder;

  @Test
  void carriesChunksOfAnyLengthAlsoAfterARestart() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("certs keys --nodes 3; up raft --tls keys");
      lab.awaitHeartbeats();
      for (int length : List.of(1, 16_384, 16_385, 131_073, (9 << 20) + 7)) {
        Path file = lab.bigFile("file" + length, length);
        lab.ok("put file%1$s /f; get /f copy%1$s".formatted(length));
        assertThat(lab.path("copy" + length)).hasSameBinaryContentAs(file);
      }
      lab.awaitQuiet();
      lab.ok("get /f before --from node2; restart node2; get /f after --from node2");
      assertThat(lab.path("after")).hasSameBinaryContentAs(lab.path("before"));
    }
  }

  @Test
  void needsTheTokenAndACertificateForTheCallersName() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok(
          "certs keys --nodes 1 --client alice; certs others --nodes 1 --client alice; up basic --tls keys");
      String token = Files.readString(lab.path("home/token")).strip();
      TlsCredentials alice = TlsCredentials.in(lab.path("keys"), ALICE);
      try (var channels =
          new Channels(ALICE, new Token(token), new LinkGate(), RpcTap.SILENT, Tls.of(alice))) {
        int port = lab.view().nodes().get(NODE).port();
        channels.follow(
            AddressBook.of(
                List.of(
                    Address.newBuilder()
                        .setNode(NODE.name())
                        .setHost("127.0.0.1")
                        .setPort(port)
                        .build())));
        var offer =
            ChunkServiceGrpc.newBlockingStub(channels.free(NODE))
                .conduit(ConduitRequest.getDefaultInstance());
        assertThat(offer.getPort()).as("no plain port").isZero();
        try (DataConnection connection =
            await().until(() -> channels.conduit(NODE), Objects::nonNull)) {
          assertThat(connection.tlsSession().getProtocol()).isEqualTo("TLSv1.3");
        }

        var connector = new Connector(channels.free(NODE), port, alice.authority());
        await().until(() -> connector.connects(alice, token, "alice"));
        assertThat(connector.connects(alice, Token.random().hex(), "alice"))
            .as("wrong token")
            .isFalse();
        assertThat(connector.connects(alice, token, "node2")).as("a node's name").isFalse();
        assertThat(connector.connects(null, token, "alice")).as("no certificate").isFalse();
        assertThat(connector.connects(TlsCredentials.in(lab.path("others"), ALICE), token, "alice"))
            .as("another authority")
            .isFalse();
      }
    }
  }

  /** Connects with the JDK's TLS, which a process uses if it cannot load the native library. */
  private record Connector(Channel node, int port, Path authority) {
    boolean connects(@Nullable TlsCredentials own, String token, String name) throws IOException {
      var builder =
          SslContextBuilder.forClient()
              .sslProvider(SslProvider.JDK)
              .trustManager(authority.toFile());
      var context =
          (own == null
                  ? builder
                  : builder.keyManager(own.certificate().toFile(), own.key().toFile()))
              .build();
      try (var pool =
              new DataConnectionPool(
                  new DataConnectionHandshake(token, NODE.name(), name),
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                  () -> context.newEngine(ByteBufAllocator.DEFAULT, NODE.name(), port),
                  node);
          DataConnection connection = pool.borrow()) {
        return connection != null;
      }
    }
  }
}
