package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.lab.certificates.CertificateAuthority;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;
import sandstore.lab.view.NodeView;
import sandstore.proto.ObserveServiceGrpc;
import sandstore.proto.StateRequest;
import sandstore.wire.NodeId;
import sandstore.wire.TlsCredentials;
import sandstore.wire.Token;

/** Nodes that other machines may reach: who is let in, and who is not. */
@Tag("slow")
final class TlsTest {
  @TempDir Path folder;

  @Test
  void bothEndsProveWhoTheyAre() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("certs keys --nodes 3 --client alice; certs others --nodes 3");
      keysAreTheOwnersAlone(lab.path("keys"));
      lab.ok("up raft --tls keys; put --text secret /f; get /f COPY");
      assertThat(Files.readString(lab.path("COPY"))).isEqualTo("secret");
      strangersAreRefused(lab);
      CommandResult none = lab.run("member add node4");
      assertThat(none.status()).as(none.message()).isEqualTo(2);
      assertThat(none.message()).contains("no certificate for node4");
      lab.ok("certs keys --nodes 4; member add node4; expect voters.size() == 4");
    }
  }

  @Test
  void certificatesAreRenewedNodeByNode() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("certs keys --nodes 3 --days 5; certs keys --renew lab");
      CertificateAuthority.open(lab.path("keys"))
          .renew(List.of(NodeId.of(3)), Duration.ofMinutes(-1));
      CommandResult expired = lab.run("up raft --tls keys");
      assertThat(expired.status()).isEqualTo(2);
      assertThat(expired.message()).contains("node3.pem expired at", "--renew");
      assertThat(lab.path("home/node1")).doesNotExist();

      String before = Files.readString(lab.path("keys/node1.pem"));
      assertThat(lab.run("certs keys --renew node1,node9").message())
          .contains("no certificate for node9");
      assertThat(lab.path("keys/node1.pem")).hasContent(before);

      lab.ok("certs keys --renew node3; up raft --tls keys; put --text kept /f");
      lab.ok("certs keys --renew all");
      assertThat(status(lab))
          .contains("old certificates in use: node1, node2; the first expires at");
      lab.ok("restart node1; wait leader != '' within 60s");
      assertThat(status(lab)).contains("old certificates in use: node2;");
      lab.ok("restart node2");
      assertThat(status(lab)).doesNotContain("old certificates");
      lab.ok("kill node3; wait leader != '' within 60s; get /f COPY");
      assertThat(lab.path("COPY")).hasContent("kept");
    }
  }

  @Test
  void theRecommendedLinesWorkInAFolderWithABlank() {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("certs 'my keys' --nodes 1 --days 5");
      assertThat(Style.strip(lab.result("certs").text().get(1))).startsWith("up raft --tls ");
      lab.ok(Style.strip(lab.result("certs").text().get(1)) + " --nodes 1");
      String status = status(lab);
      lab.ok(status.substring(status.indexOf("  certs "), status.indexOf(", then down and up")));
      assertThat(lab.result("certs").fields().get("renewed")).isEqualTo(List.of("lab", "node1"));
    }
  }

  private static String status(TestLab lab) {
    lab.ok("status");
    return Style.strip(String.join("\n", lab.result("status").text()));
  }

  private static void strangersAreRefused(TestLab lab) throws Exception {
    String token = Files.readString(lab.path("home/token")).strip();
    NodeView node = lab.view().nodes().get(NodeId.of(1));
    TlsCredentials alice = TlsCredentials.in(lab.path("keys"), new NodeId("alice"));
    TlsCredentials ours = TlsCredentials.in(lab.path("keys"), NodeId.of(2));
    TlsCredentials theirs = TlsCredentials.in(lab.path("others"), NodeId.of(2));
    Path authority = ours.authority();

    assertThat(ask(node, tls(authority, alice), "node1", token)).isEqualTo(Status.Code.OK);
    assertThat(ask(node, tls(authority, alice), "node1", null))
        .as("no token")
        .isEqualTo(Status.Code.UNAUTHENTICATED);
    assertThat(ask(node, tls(authority, alice), "node1", Token.random().hex()))
        .as("wrong token")
        .isEqualTo(Status.Code.UNAUTHENTICATED);
    assertThat(ask(node, tls(authority, null), "node1", token))
        .as("no certificate")
        .isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(ask(node, tls(authority, theirs), "node1", token))
        .as("a certificate of another authority")
        .isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(ask(node, tls(theirs.authority(), alice), "node1", token))
        .as("who calls trusts another authority")
        .isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(ask(node, tls(authority, alice), "node3", token))
        .as("another node was meant")
        .isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(ask(node, null, "node1", token)).as("no TLS").isEqualTo(Status.Code.UNAVAILABLE);
    aCallerCannotUseAnotherName(node, alice, ours, token);
  }

  private static void aCallerCannotUseAnotherName(
      NodeView node, TlsCredentials alice, TlsCredentials node2, String token) throws Exception {
    Path authority = alice.authority();
    assertThat(ask(node, tls(authority, alice), "node1", token, "client.1"))
        .isEqualTo(Status.Code.OK);
    assertThat(ask(node, tls(authority, node2), "node1", token, "node2")).isEqualTo(Status.Code.OK);
    for (String another : List.of("node2", "node3", "lab")) {
      assertThat(ask(node, tls(authority, alice), "node1", token, another))
          .as("alice calls herself %s", another)
          .isEqualTo(Status.Code.UNAUTHENTICATED);
    }
    assertThat(ask(node, tls(authority, node2), "node1", token, "node3"))
        .as("node2 calls itself node3")
        .isEqualTo(Status.Code.UNAUTHENTICATED);
  }

  private static SslContextBuilder tls(Path authority, @Nullable TlsCredentials tlsCredentials) {
    SslContextBuilder tls = SslContextBuilder.forClient().trustManager(authority.toFile());
    return tlsCredentials == null
        ? tls
        : tls.keyManager(tlsCredentials.certificate().toFile(), tlsCredentials.key().toFile());
  }

  private static Status.Code ask(
      NodeView node, @Nullable SslContextBuilder tls, String name, @Nullable String token)
      throws Exception {
    return ask(node, tls, name, token, null);
  }

  private static Status.Code ask(
      NodeView node,
      @Nullable SslContextBuilder tls,
      String name,
      @Nullable String token,
      @Nullable String from)
      throws Exception {
    NettyChannelBuilder builder = NettyChannelBuilder.forAddress("127.0.0.1", node.port());
    ManagedChannel channel =
        (tls == null
                ? builder.usePlaintext()
                : builder
                    .sslContext(GrpcSslContexts.configure(tls, SslProvider.JDK).build())
                    .overrideAuthority(name))
            .build();
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("sandstore-to", Metadata.ASCII_STRING_MARSHALLER), name);
    if (from != null) {
      headers.put(Metadata.Key.of("sandstore-from", Metadata.ASCII_STRING_MARSHALLER), from);
    }
    if (token != null) {
      headers.put(Metadata.Key.of("sandstore-token", Metadata.ASCII_STRING_MARSHALLER), token);
    }
    try {
      return BareCall.to(
          channel,
          ObserveServiceGrpc.getStateMethod().getFullMethodName(),
          MethodType.UNARY,
          headers,
          StateRequest.getDefaultInstance().toByteArray());
    } finally {
      channel.shutdownNow();
    }
  }

  private static void keysAreTheOwnersAlone(Path keys) throws Exception {
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(keys)))
        .isEqualTo("rwx------");
    try (Stream<Path> all = Files.list(keys)) {
      List<Path> secret = all.filter(f -> f.toString().endsWith(".key")).toList();
      assertThat(secret).hasSize(6);
      for (Path key : secret) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
            .isEqualTo("rw-------");
      }
    }
  }

  @Test
  @OnProcesses
  void beyondLoopbackNothingStartsUnprotected() throws Exception {
    assumeTrue(Files.isReadable(Path.of("/proc/self/net/tcp")), "only Linux has /proc/PID/net/tcp");
    try (TestLab lab = TestLab.withoutElections(folder)) {
      CommandResult bare = lab.run("up basic --bind 0.0.0.0");
      assertThat(bare.status()).isEqualTo(2);
      assertThat(bare.message()).contains("needs certificates");
      assertThat(lab.run("up basic --bind 0.0.0.0 --tls nowhere").message())
          .contains("no certificate for lab");
      lab.ok("certs keys --nodes 1");
      Path key = lab.path("keys").resolve("lab.key");
      Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
      assertThat(lab.run("up basic --tls keys").message()).contains("can be read by others");
      Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));

      lab.ok("up basic --bind 0.0.0.0 --tls keys; put --text x /f");
      NodeView node = lab.view().nodes().get(NodeId.of(1));
      assertThat(ListeningSockets.of(node.pid()))
          .hasSize(1)
          .allMatch(at -> at.address().isAnyLocalAddress(), "all addresses");
    }
  }
}
