// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.OnProcesses;
import sandstore.gateway.auth.SignedClient;

/** What a program sees under each fault, what the store has, and what the lab says about it. */
@Tag("slow")
@OnProcesses
class EdgeFaultsTest {
  @TempDir private static Path folder;
  private static ServedLab lab;

  @BeforeAll
  static void start() {
    lab = new ServedLab(folder, "up raft --nodes 1; mkdir /demo");
  }

  @AfterAll
  static void stop() {
    lab.close();
  }

  @BeforeEach
  void heal() {
    lab.ok("heal; put --text before /demo/k");
  }

  @ParameterizedTest
  @CsvSource({
    "inject 500, 500, before, error 500",
    "inject 503 --key demo/*, 503, before, SlowDown",
    "inject reset, 0, before, it changed nothing",
    "inject truncate, 0, before, it changed nothing",
    "inject drop-answer, 0, after, it took effect",
    "inject delay 20ms, 200, after, a delay of 20 ms",
    "inject bandwidth 1KiB, 200, after, 1 KiB/s",
    "slow client -> s3 20ms, 200, after, 20 ms on client -> s3",
    "inject timeout 100ms; cut client -> s3, 0, before, cut client -> s3",
    "inject timeout 3s; lose s3 -> client 100%, 0, after, it took effect"
  })
  void aPut(String fault, int status, String stored, String explanation) {
    lab.ok(fault);
    assertThat(put().join()).isEqualTo(status);
    assertThat(lab.ok("cat /demo/k").strip()).isEqualTo(stored);
    assertThat(lab.ok("why request").lines().findFirst().orElseThrow()).contains(explanation);
  }

  @Test
  void aDownloadEndsHalfwayOnce() throws IOException {
    assertThat(lab.ok("inject truncate --op GetObject --count 1; status"))
        .contains("faults: s3: a cut-off body for GetObject, once");
    assertThat(lab.s3("GET", "/demo/k", "").body()).isEqualTo("bef");
    assertThat(lab.s3("GET", "/demo/k", "").body()).isEqualTo("before");
    assertThat(lab.ok("inject")).contains("1 hit");
  }

  @Test
  void aHeldRequestIsExplainedWhileItWaits() {
    lab.ok("hold S3Request; hold reply S3Request s3 -> client");
    var status = put();
    assertThat(lab.ok("wait held.size() == 1 within 60s; why request; cat /demo/k"))
        .contains("has no answer yet: a held request", "before");
    assertThat(
            lab.ok(
                "deliver first; wait held.exists(h, h.reply) within 60s; why request; cat /demo/k"))
        .contains("a held answer", "after");
    lab.ok("drop first");
    assertThat(status.join()).isZero();
  }

  @Test
  void aPartitionLetsProgramsReachTheServer() {
    lab.ok("partition client | s3,node1");
    assertThat(put().join()).isEqualTo(200);
  }

  @Test
  void aStuckStoreIsNotReadyAndGives503() throws IOException {
    assertThat(lab.send("GET", "/ready", Map.of(), "").status()).isEqualTo(200);
    lab.ok("inject timeout 300ms; pause node1");
    assertThat(lab.send("GET", "/ready", Map.of(), "").status()).isEqualTo(503);
    assertThat(lab.s3("GET", "/demo/k", "").body())
        .contains("ServiceUnavailable")
        .containsAnyOf("300 ms", "0.3 s");
    lab.ok("resume node1");
  }

  @Test
  void onlyThePrivateAclIsAcceptedAndARefusalHasItsReason() throws IOException {
    assertThat(lab.s3("PUT", "/demo?acl", "", "x-amz-acl", "private").status()).isEqualTo(200);
    String own = lab.s3("GET", "/demo/k?acl", "").body();
    assertThat(lab.s3("PUT", "/demo/k?acl", own).status()).isEqualTo(200);
    assertThat(lab.s3("PUT", "/demo/none?acl", own).status()).isEqualTo(404);
    var refused = lab.s3("PUT", "/demo/k?acl", own.replace("FULL_CONTROL", "READ"));
    assertThat(refused.status()).isEqualTo(501);
    assertThat(lab.ok("why request " + refused.header("x-amz-request-id")))
        .contains("an ACL other than private");
  }

  @Test
  void methodsAndCountersAreAsToolsExpect() throws IOException {
    assertThat(lab.api("api", "HEAD", "/api/view", "").status()).isEqualTo(200);
    assertThat(lab.api("api", "GET", "/api/run", "").head()).contains(" 405", "allow: post");
    assertThat(lab.api("api", "DELETE", "/metrics", "").status()).isEqualTo(405);
    assertThat(lab.api("api", "PUT", "/files/new/", "").status()).isEqualTo(201);
    assertThat(lab.api("api", "PUT", "/files/new/", "").status()).isEqualTo(200);
    assertThat(lab.api("api", "GET", "/metrics", "").body())
        .contains("{operation=\"CopyObject\",status=\"503\"} 0");
    String[] metadata =
        IntStream.range(0, 420)
            .mapToObj(i -> i % 2 == 0 ? "x-amz-meta-k" + i : "v")
            .toArray(String[]::new);
    assertThat(lab.s3("PUT", "/demo/many", "x", metadata).status()).isEqualTo(200);
  }

  /** The status; 0 if the connection closed without one. */
  private static CompletableFuture<Integer> put() {
    return CompletableFuture.supplyAsync(() -> {
      try {
        HttpURLConnection request = lab.server().client().open("PUT", "/demo/k", Map.of());
        SignedClient.send(
            request, new ByteArrayInputStream("after".getBytes(UTF_8)), 5, bytes -> {});
        return request.getResponseCode();
      } catch (IOException closed) {
        return 0;
      }
    });
  }
}
