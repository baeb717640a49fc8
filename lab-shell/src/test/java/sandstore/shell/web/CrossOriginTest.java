// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignatureV4;
import sandstore.gateway.auth.SignedClient;
import sandstore.gateway.http.HttpListener;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.serve.RunningServer;
import sandstore.lab.serve.S3Endpoint;

/** A page of another origin uploads an object. */
@Tag("slow")
final class CrossOriginTest {
  private static final String UPLOAD =
      "const [url, headers, done] = arguments;"
          + "fetch(url, {method: 'PUT', headers, body: 'from a page'}).then(r => done(r.status + ' ' + r.headers.get('etag')), e => done(e.name));";

  @Test
  void itNeedsACorsRule(@TempDir Path folder) throws IOException {
    try (Browser browser = new Browser();
        Lab lab = new LocalLab(TestNodes.settings(folder));
        HttpListener site =
            new HttpListener(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Optional.empty(),
                Duration.ofMinutes(1),
                exchange ->
                    exchange
                        .set("content-security-policy", "connect-src *")
                        .send(200, "text/html", "<p>shop".getBytes(UTF_8)))) {
      assertThat(lab.run("up basic; mkdir /shop", reply -> {}).status()).isZero();
      S3Endpoint s3 = RunningServer.startS3(lab).endpoint();
      AccessKey key = new AccessKey(s3.accessKey(), s3.secretKey(), false);
      URI object = s3.uri().resolve("/shop/k");
      Map<String, String> headers =
          SignatureV4.signedHeaders(key, "PUT", object, Map.of(), Instant.now());
      String origin = "http://127.0.0.1:" + site.port();
      browser.open(origin);
      assertThat(browser.driver.executeAsyncScript(UPLOAD, object.toString(), headers))
          .isEqualTo("TypeError");
      assertThat(lab.run("stat /shop/k", reply -> {}).message()).contains("no such file");

      String rules =
          "<CORSConfiguration><CORSRule><AllowedOrigin>"
              + origin
              + "</AllowedOrigin><AllowedMethod>PUT</AllowedMethod>"
              + "<AllowedHeader>*</AllowedHeader><ExposeHeader>ETag</ExposeHeader></CORSRule></CORSConfiguration>";
      SignedClient.exchange(
          new SignedClient(s3.uri().toString(), key, Optional.empty())
              .open("PUT", "/shop?cors=", Map.of()),
          rules.getBytes(UTF_8));
      assertThat(browser.driver.executeAsyncScript(UPLOAD, object.toString(), headers))
          .asString()
          .matches("200 \"[0-9a-f]{32}\"");
      assertThat(lab.run("stat /shop/k", reply -> {}).status()).isZero();
    }
  }
}
