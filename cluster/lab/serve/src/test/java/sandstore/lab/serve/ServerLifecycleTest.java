package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.client.Call;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectClient;

@Tag("slow")
final class ServerLifecycleTest {
  @TempDir Path folder;

  @Test
  void theFirstWriteRaisesTheFormatAndEverythingSurvivesARestart() throws Exception {
    String config;
    try (ServedLab lab = new ServedLab(folder, "up raft --nodes 1; mkdir /abc")) {
      config = lab.ok("serve s3 --config aws");
      lab.ok("s3 ls s3://abc");
      ObjectClient objects =
          lab.lab.cluster().orElseThrow().client().objects(Duration.ofSeconds(30));
      assertThatThrownBy(() -> objects.send(ObjectChange.removeBucket("/abc")))
          .hasMessageContaining("format 2");
      assertThat(folder.resolve("home/cluster.properties")).content().contains("format=1");
      lab.s3("PUT", "/abc/a", "in the snapshot", "x-amz-meta-m", "1");
      lab.ok("snapshot node1; s3 put s3://abc/a/b --text 'in the log'; down");
      assertThat(folder.resolve("home/cluster.properties")).content().contains("format=2");
      assertThat(lab.s3("GET", "/abc/a", "").status()).isEqualTo(503);
    }
    try (ServedLab lab = new ServedLab(folder, "up raft --nodes 1")) {
      assertThat(lab.ok("serve s3 --config aws"))
          .isEqualTo(config)
          .startsWith("export AWS_ENDPOINT_URL=http://127.0.0.1:")
          .hasLineCount(4);
      assertThat(lab.s3("HEAD", "/abc/a", "").head()).contains("x-amz-meta-m: 1");
      assertThat(lab.ok("s3 get s3://abc/a/b; s3 rm s3://abc/a/b; cat /abc/a"))
          .contains("in the log", "in the snapshot");
      lab.ok("serve stop; certs keys --nodes 1");
      assertThat(lab.lab.run("serve --bind 0.0.0.0", reply -> {}).message())
          .contains("needs certificates");
      assertThat(lab.ok("serve s3 --tls keys --host lab.example; s3 get s3://abc/a"))
          .contains("https://lab.example:", "in the snapshot");
    }
  }

  @Test
  void aRetryOfTheClientSettlesAnUnknownOutcome() throws Exception {
    try (ServedLab lab = new ServedLab(folder, "up basic; mkdir /abc")) {
      String[] headers = {"if-none-match", "*", "amz-sdk-invocation-id", "one"};
      lab.ok("hold reply CommitFile node1 -> s3");
      var first = new FutureTask<>(() -> lab.s3("PUT", "/abc/lock", "mine", headers));
      new Thread(first).start();
      lab.ok("wait held.size() == 1 within 60s; kill node1; heal");
      assertThat(first.get().body()).contains("ServiceUnavailable", "may have happened");
      assertThat(lab.ok("start node1; why request"))
          .contains("PutObject abc/lock, got 503", "node1 ended: killed");
      assertThat(lab.s3("PUT", "/abc/lock", "ours", headers).status()).isEqualTo(412);

      assertThat(lab.s3("PUT", "/abc/lock", "mine", headers).status()).isEqualTo(200);
      assertThat(lab.s3("PUT", "/abc/lock", "mine", headers).status()).isEqualTo(200);
      assertThat(lab.s3("PUT", "/abc/lock", "mine", "if-none-match", "*").body())
          .contains("PreconditionFailed", "your own first attempt");
      assertThat(
              lab.lab
                  .cluster()
                  .orElseThrow()
                  .client()
                  .stat("/abc/lock", Call.DEFAULT)
                  .getInfo()
                  .getVersion())
          .isOne();
      assertThat(lab.ok("mv /abc/lock /moved; cat /moved; check"))
          .contains("skipped HTTP", "verdict: linearizable");
    }
  }

  @Test
  void aLongCopySendsWhiteSpaceAndThenItsError() throws Exception {
    try (ServedLab lab =
        new ServedLab(
            folder,
            "up basic; mkdir /abc; sample 8MiB a; put a /abc/a; policy /abc --compress;"
                + " hold CommitFile s3 -> node1")) {
      var copy =
          lab.server()
              .client()
              .open("PUT", "/abc/b", Map.of("x-amz-copy-source", "abc/a", "if-none-match", "*"));
      assertThat(copy.getResponseCode()).isEqualTo(200);
      assertThat(lab.lab.idleTime()).isZero();
      lab.ok("wait held.size() == 1 within 60s; put --text b /abc/b; deliver s3.1");
      assertThat(copy.getInputStream())
          .asString(StandardCharsets.UTF_8)
          .containsPattern("\\?>\\s+<Error><Code>PreconditionFailed");
    }
  }
}
