// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Futures;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import sandstore.OnProcesses;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignedClient;
import sandstore.lab.deploy.GatewaySecrets;
import sandstore.wire.standalone.ClusterFile;

/** What an operator sees of old certificates, a busy gateway, and a full disk. */
@Tag("slow")
@Isolated
@OnProcesses
final class OperatorSignalsTest extends JoinedLab {
  private static final int UPLOADS = 40;

  @Test
  void renewalCoversEveryCertificateAndTheGatewayFitsIntoASmallHeap() throws Exception {
    ClusterFile file = nodes.deploy(1);
    ok("certs 'the class/keys' --renew client,gateway --days 10");
    found(1);
    assertThat(ok("status")).contains("old certificates in use: client, gateway;", "--renew all");
    assertThat(ok("certs 'the class/keys' --renew all; status")).doesNotContain("old certificates");
    assertThat(ok("logs node1")).containsPattern("(?m)^\\d{4}-\\d\\d-\\d\\d \\d\\d:");

    nodes.prefix = List.of("env", "JAVA_TOOL_OPTIONS=-XX:MaxRAM=400m");
    nodes.start("gateway", "gateway", nodes.folder.toString(), "--port", "0");
    await().atMost(BOUND).until(() -> nodes.output("gateway").contains("the keys are in"));
    String address = nodes.output("gateway").replaceFirst("(?s).*(http://[0-9.:]+).*", "$1");
    GatewaySecrets secrets = GatewaySecrets.read(file.keys());
    ok("mkdir /uploads");
    assertThat(
            uploadAtOnce(
                new SignedClient(
                    address,
                    new AccessKey(secrets.accessKey(), secrets.secretKey(), false),
                    Optional.empty())))
        .contains(200)
        .isSubsetOf(200, 503);

    await()
        .atMost(BOUND)
        .untilAsserted(() -> {
          var scrape = URI.create(address + "/metrics").toURL().openConnection();
          scrape.setRequestProperty("authorization", "Bearer " + secrets.metricsToken());
          assertThat(new String(scrape.getInputStream().readAllBytes(), UTF_8))
              .contains(
                  "sandstore_under_replicated_chunks 0",
                  "sandstore_unavailable_chunks 0",
                  "sandstore_tolerated_node_losses 0",
                  "sandstore_disk_full{node=\"node1\"} 0",
                  "sandstore_gateway_certificate_expiry_seconds ");
        });
  }

  private static List<Integer> uploadAtOnce(SignedClient client) throws InterruptedException {
    byte[] body = new byte[8 << 20];
    Callable<Integer> upload =
        () -> {
          HttpURLConnection request = client.open("PUT", "/uploads/k", Map.of());
          SignedClient.send(request, new ByteArrayInputStream(body), body.length, bytes -> {});
          return request.getResponseCode();
        };
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      return threads.invokeAll(Collections.nCopies(UPLOADS, upload)).stream()
          .map(Futures::getUnchecked)
          .toList();
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void aFullDiskIsShownAndSoIsTheHaltThatItCauses() throws Exception {
    Assumptions.assumeTrue(
        new ProcessBuilder("sh", "-c", "unshare -rm true").start().waitFor() == 0,
        "this user cannot mount a small file system");
    nodes.deploy(1);
    Path mountPoint = Files.createDirectories(nodes.folder.resolve("node1"));
    // The shell stays, so that the file system outlives the node.
    nodes.prefix =
        List.of(
            "unshare",
            "-rm",
            "sh",
            "-c",
            "mount -t tmpfs -o size=120m small \"$0\" && \"$@\"; sleep 600",
            mountPoint.toString());
    long shell = nodes.startNode(1).pid();
    nodes.edit(text ->
        text.replace(
                "command = ", "command = nsenter --preserve-credentials -U -m -t " + shell + " ")
            .replace(" node node1", " node '" + mountPoint + "'"));
    await().atMost(BOUND).until(() -> nodes.output("node1").contains("waits for init"));
    assertThat(ok(JOIN + "; init; status")).doesNotContain("disk full");

    Path filler = Path.of("/proc/" + shell + "/root" + mountPoint, "filler");
    Files.write(filler, new byte[60 << 20]);
    awaitText("status", "node1 .*disk full");
    assertThat(ok("why; df"))
        .contains("node1 has a full disk")
        .containsPattern("node1 .* MiB free");
    Files.delete(filler);
    awaitText("why", "nothing wrong");

    assertThatThrownBy(() -> Files.write(filler, new byte[120 << 20]))
        .isInstanceOf(IOException.class);
    assertThat(
            lab.run(
                    "repeat --quiet 5000 mkdir /" + "x".repeat(200) + "$i --timeout 3s",
                    reply -> {})
                .status())
        .isNotZero();
    awaitText("down; " + JOIN + "; status", "exit status 3: .*No space left on device");
  }
}
