// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignatureV4;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;

final class S3EndpointTest {
  @Test
  @Tag("slow")
  void aProgramServesItsOwnLab(@TempDir Path folder) throws Exception {
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      assertThat(lab.run("up basic; mkdir /shop", reply -> {}).status()).isZero();
      S3Endpoint s3 = S3Endpoint.start(lab);
      URI buckets = s3.uri().resolve("/");
      AccessKey key = new AccessKey(s3.accessKey(), s3.secretKey(), false);
      HttpRequest.Builder request = HttpRequest.newBuilder(buckets);
      Map<String, String> headers =
          SignatureV4.signedHeaders(key, "GET", buckets, Map.of(), Instant.now());
      headers.remove("host"); // the client sets it
      headers.forEach(request::header);
      assertThat(
              HttpClient.newHttpClient()
                  .send(request.build(), HttpResponse.BodyHandlers.ofString())
                  .body())
          .contains("<Name>shop</Name>");
      assertThat(S3Endpoint.start(lab).uri()).isEqualTo(s3.uri());
    }
  }

  @Test
  void onlyALabCanBeServed() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> S3Endpoint.start(() -> {}))
        .withMessageContaining("not a Lab");
  }
}
