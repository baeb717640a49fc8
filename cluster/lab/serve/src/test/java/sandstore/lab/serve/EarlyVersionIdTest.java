// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy or completion whose headers leave before its commit still names its version. */
@Tag("slow")
final class EarlyVersionIdTest {
  private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void theIdOfAnEarlyAnswerReadsAndDeletesItsVersion(@TempDir Path folder) throws Exception {
    try (ServedLab lab = new ServedLab(folder, "up basic")) {
      lab.ok(
          "s3 mb s3://demo; s3 versioning s3://demo Enabled; sample 9MiB large; s3 put s3://demo/source large");
      String upload =
          lab.s3("POST", "/demo/joined?uploads=", "")
              .body()
              .replaceFirst("(?s).*<UploadId>(.*)</UploadId>.*", "$1");
      String parts = part(lab, upload, 1, "a".repeat(5 << 20)) + part(lab, upload, 2, "b");
      // The copy has another storage form than its source, so it must move the bytes.
      lab.ok("policy /demo --compress; inject timeout 5m; hold PlanUpload s3 -> node1");

      var copy = begin(lab, "PUT", "/demo/copied", "", "x-amz-copy-source", "/demo/source");
      var completion =
          begin(
              lab,
              "POST",
              "/demo/joined?uploadId=" + upload,
              "<CompleteMultipartUpload>" + parts + "</CompleteMultipartUpload>");
      Map<String, HttpResponse<InputStream>> early =
          Map.of("/demo/copied", copy.get(), "/demo/joined", completion.get());
      lab.ok("heal");

      for (var write : early.entrySet()) {
        String id = write.getValue().headers().firstValue("x-amz-version-id").orElse("");
        String version = write.getKey() + "?versionId=" + id;
        try (InputStream body = write.getValue().body()) {
          assertThat(new String(body.readAllBytes(), StandardCharsets.UTF_8))
              .as(write.getKey())
              .contains("<ETag>");
        }
        lab.ok("s3 put s3:/" + write.getKey() + " --text later");
        assertThat(id).startsWith("e");
        assertThat(lab.s3("HEAD", version, "").head())
            .contains(" 200 ", "x-amz-version-id: " + id)
            .containsPattern("content-length: (9437184|5242881)");
        for (int attempt = 1; attempt <= 2; attempt++) {
          assertThat(lab.s3("DELETE", version, "").status()).isEqualTo(204);
          assertThat(lab.s3("GET", version, "").body()).contains("NoSuchVersion");
          assertThat(lab.s3("GET", write.getKey(), "").body()).isEqualTo("later");
        }
      }
    }
  }

  private static String part(ServedLab lab, String upload, int number, String text)
      throws IOException {
    String head =
        lab.s3("PUT", "/demo/joined?partNumber=" + number + "&uploadId=" + upload, text).head();
    return "<Part><PartNumber>"
        + number
        + "</PartNumber><ETag>"
        + head.replaceFirst("(?s).*etag: (\\S+).*", "$1")
        + "</ETag></Part>";
  }

  /** Completes when the headers have arrived. */
  private Future<HttpResponse<InputStream>> begin(
      ServedLab lab, String method, String target, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(lab.uri(target))
            .version(HttpClient.Version.HTTP_1_1)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    Maps.filterKeys(lab.signed(method, target, headers), name -> !name.equalsIgnoreCase("host"))
        .forEach(request::header);
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream());
  }
}
