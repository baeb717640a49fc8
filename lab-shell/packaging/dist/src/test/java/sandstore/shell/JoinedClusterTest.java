// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Maps;
import io.grpc.Channel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import sandstore.OnProcesses;
import sandstore.client.Call;
import sandstore.client.Sandstore;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignatureV4;
import sandstore.lab.certificates.CertificateAuthority;
import sandstore.lab.deploy.GatewaySecrets;
import sandstore.proto.BeginRequest;
import sandstore.proto.Collect;
import sandstore.proto.ConfigureRequest;
import sandstore.proto.FaultServiceGrpc;
import sandstore.proto.InitRequest;
import sandstore.proto.MemberServiceGrpc;
import sandstore.proto.Orders;
import sandstore.proto.RepairServiceGrpc;
import sandstore.proto.StandaloneServiceGrpc;
import sandstore.wire.NodeId;
import sandstore.wire.TlsCredentials;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.standalone.ClusterConnection;
import sandstore.wire.standalone.ClusterFile;

/** Nodes that {@code lab node} runs on loopback, and labs, programs and a gateway that use them. */
@Tag("slow")
@Isolated
@OnProcesses
final class JoinedClusterTest extends JoinedLab {
  @Test
  void aFileOutlivesAKilledLeaderAndAnEmptiedFolder() throws Exception {
    nodes.deploy(3);
    nodes.edit(text -> text.replaceFirst("format = [0-9]+", "format = 5"));
    List<Process> loops = found(3);
    await().atMost(BOUND).until(() -> joined().format() == NodeSettings.NEWEST_FORMAT);
    assertThat(refused("init")).contains("exists already");
    await().atMost(BOUND).until(() -> nodes.isReady(1));

    ok("put --text kept /kept --timeout 60s; transfer node1; kill node1");
    assertThat(ok("cat /kept --timeout 60s; status")).contains("killed by the lab");
    assertThat(nodes.verb(1, "ready").status()).isEqualTo(1);
    assertThat(loops).allMatch(Process::isAlive);

    // With node2's vote, the stale node1 would lead, and /later would be lost.
    ok(
        "put --text later /later --timeout 60s; kill node2 node3; wipe node2; start node1; start node2");
    awaitText("status", "node2 starting its folder is empty; it waits for a leader");
    assertThat(refused("init")).contains("exists already");
    assertThat(lab.view().leader()).isEmpty();

    ok("start node3");
    awaitReady(3);
    awaitText("member", "node2 +voter +generation [2-9]");
    await()
        .atMost(BOUND)
        .untilAsserted(() ->
            ok("wait underReplicated == 0 && files == 2 within 60s; get /later copy --from node2"));
    assertThat(scratch.resolve("copy")).hasContent("later");

    assertThat(refused("reset")).contains("never deletes");
    assertThat(refused("clock stop")).contains("clock needs the lab's own cluster");
    assertThat(ok("pause node3; down")).contains("is still running");
    assertThat(nodes.verb(3, "status").output()).startsWith("state=running");
    assertThat(lab.lifecycle().stored()).isEmpty();

    loops.get(0).destroy();
    assertThat(loops.get(0).waitFor()).isZero();
    assertThat(nodes.verb(1, "status").output()).startsWith("state=exited");
  }

  @Test
  void aLabThatDiesLeavesNoFaultAndAProgramFollowsANewMember() throws Exception {
    ClusterFile file = nodes.deploy(2);
    found(2);
    try (Sandstore program = Sandstore.connect(nodes.folder)) {
      Process other =
          nodes.start(
              "other",
              "--home",
              scratch.resolve("other").toString(),
              "--run-programs",
              "--join",
              file.file().toString(),
              "-c",
              "cut node1 -> node2; kill node2; wait files == 99 within 10m");
      awaitText("status", "(?s)node2 exited.*faults: [^n].*holds the faults");
      assertThat(refused("heal")).contains("holds the faults; nothing was changed");

      other.destroyForcibly();
      awaitText("status", "faults: none\n");
      awaitReady(2);

      nodes.deploy(3);
      nodes.startNode(3);
      awaitReady(3);
      awaitText("member", "node3 +voter +generation 1");
      nodes.edit(text -> text.replaceFirst("node3.command.*", ""));
      await().atMost(BOUND).until(() -> joined().file().nodes().get(2).command().isEmpty());
      assertThat(refused("kill node3")).contains("no node3.command");
      ok(
          "put --text three /three --copies 3 --timeout 60s; wait underReplicated == 0 && files == 1 within 120s; transfer node3; kill node1");
      assertThat(program.get("/three")).asString().isEqualTo("three");
      Call fromNode3 = new Call(Optional.of(NodeId.of(3)), BOUND, false);
      await()
          .atMost(BOUND)
          .ignoreExceptions()
          .until(() -> program.client().stat("/three", fromNode3).getInfo().getLength() == 5);
    }
    assertThat(nodes.verb(3, "quit").status()).isZero();
    awaitText("status", "node3 unreachable");
  }

  @Test
  void aGatewayServesS3AndAClientSetsNeitherFaultsNorMembers() throws Exception {
    ClusterFile file = nodes.deploy(1);
    found(1);
    nodes.start("gateway", "gateway", nodes.folder.toString(), "--port", "0");
    await()
        .atMost(BOUND)
        .untilAsserted(() -> assertThat(nodes.output("gateway")).contains("serving S3 at"));
    String address = nodes.output("gateway").replaceFirst("(?s).*(http://[^;]+);.*", "$1");
    GatewaySecrets secrets = GatewaySecrets.read(file.keys());
    AccessKey key = new AccessKey(secrets.accessKey(), secrets.secretKey(), false);

    await()
        .atMost(BOUND)
        .until(() -> send("GET", address + "/ready", Map.of(), "").statusCode() == 200);
    for (String target : List.of("/demo", "/demo/key")) {
      var signed =
          SignatureV4.signedHeaders(
              key, "PUT", URI.create(address + target), Map.of(), Instant.now());
      assertThat(
              send("PUT", address + target, signed, target.equals("/demo") ? "" : "an object")
                  .statusCode())
          .isEqualTo(200);
    }
    ok("get /demo/key copy");
    assertThat(scratch.resolve("copy")).hasContent("an object");
    assertThat(send("GET", address + "/demo/key", Map.of(), "").statusCode()).isEqualTo(403);
    assertThat(send("GET", address + "/metrics", Map.of(), "").statusCode()).isEqualTo(401);
    await()
        .atMost(BOUND)
        .untilAsserted(() ->
            assertThat(
                    send(
                            "GET",
                            address + "/metrics",
                            Map.of("authorization", "Bearer " + secrets.metricsToken()),
                            "")
                        .body())
                .contains(
                    "node_ready{node=\"node1\"} 1",
                    "s3_requests_total{operation=\"PutObject\",status=\"200\"} 1"));

    try (var client = new ClusterConnection(file, NodeId.CLIENT, file.credentials(NodeId.CLIENT))) {
      // The second channel multiplexes its calls.
      for (Channel channel :
          List.of(client.channels().free(NodeId.of(1)), client.channels().to(NodeId.of(1)))) {
        assertThatThrownBy(
                () -> FaultServiceGrpc.newBlockingStub(channel).obey(Orders.getDefaultInstance()))
            .hasMessageContaining("PERMISSION_DENIED");
        assertThatThrownBy(() ->
                MemberServiceGrpc.newBlockingStub(channel)
                    .configure(ConfigureRequest.getDefaultInstance()))
            .hasMessageContaining("PERMISSION_DENIED");
        assertThatThrownBy(() ->
                RepairServiceGrpc.newBlockingStub(channel).begin(BeginRequest.getDefaultInstance()))
            .hasMessageContaining("PERMISSION_DENIED");
        var abort =
            BeginRequest.newBuilder()
                .setCollect(Collect.newBuilder().setUpload("0123456789abcdef"));
        assertThatCode(() -> RepairServiceGrpc.newBlockingStub(channel).begin(abort.build()))
            .doesNotThrowAnyException();
        assertThatThrownBy(() ->
                StandaloneServiceGrpc.newBlockingStub(channel)
                    .init(InitRequest.getDefaultInstance()))
            .hasMessageContaining("PERMISSION_DENIED");
      }
    }

    CertificateAuthority.open(file.keys()).renew(List.of(NodeId.of(1)), Duration.ofDays(2));
    ok("restart node1");
    awaitText("status", "old certificates in use: node1");
  }

  private static HttpResponse<String> send(
      String method, String address, Map<String, String> headers, String body)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create(address))
            .version(HttpClient.Version.HTTP_1_1)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    Maps.filterKeys(headers, name -> !name.equalsIgnoreCase("host")).forEach(request::header);
    return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void aBadCertificateOrPortGetsOneLineAndStartsNothing() throws Exception {
    ClusterFile file = nodes.deploy(1);
    TlsCredentials own = file.credentials(NodeId.of(1));
    byte[] valid = Files.readAllBytes(own.certificate());
    CertificateAuthority foreign = CertificateAuthority.create(scratch.resolve("foreign"));
    foreign.issue(NodeId.of(1), Duration.ofDays(1));
    foreign.issue(NodeId.LAB, Duration.ofDays(1));

    CertificateAuthority.open(file.keys()).renew(List.of(NodeId.of(1)), Duration.ofMinutes(-1));
    assertRefusal("expired at");
    Files.copy(
        scratch.resolve("foreign/node1.pem"),
        own.certificate(),
        StandardCopyOption.REPLACE_EXISTING);
    assertRefusal("not signed by");
    Files.delete(own.certificate());
    assertRefusal("node1.pem cannot be read");
    Files.write(own.certificate(), valid);
    try (var taken =
        new ServerSocket(file.addresses().get(0).getPort(), 1, InetAddress.getLoopbackAddress())) {
      assertRefusal("cannot listen on port " + taken.getLocalPort());
    }

    nodes.startNode(1);
    await()
        .atMost(BOUND)
        .untilAsserted(() -> assertThat(nodes.output("node1")).contains("waits for init"));
    assertThat(nodes.run("node", nodes.folder.resolve("node1").toString()).output())
        .contains("already");
    Files.copy(file.tokenFile(), scratch.resolve("foreign/token"));
    nodes.edit(text -> text.replace("keys = keys", "keys = ../foreign"));
    assertThat(refused(JOIN)).contains("do not accept each other's certificates");
    assertThat(lab.cluster()).isEmpty();
  }

  private void assertRefusal(String problem) throws IOException, InterruptedException {
    LoopbackNodes.Result result = nodes.run("node", nodes.folder.resolve("node1").toString());
    assertThat(result.output()).startsWith("lab: ").contains(problem).hasLineCount(1);
    assertThat(result.status()).isEqualTo(2);
    assertThat(nodes.folder.resolve("node1")).doesNotExist();
  }
}
