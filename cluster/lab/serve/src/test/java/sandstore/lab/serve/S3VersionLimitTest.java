// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.wire.chunk.StoragePolicy.MAX_VERSIONS;

import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.LongForm;
import sandstore.TestSize;
import sandstore.client.AsyncStore;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.StoreClient;
import sandstore.lab.reply.CommandResult;

/** A bucket with versioning deletes no version unasked. */
@Tag("slow")
final class S3VersionLimitTest {
  private static final Call PATIENT = new Call(Optional.empty(), Duration.ofMinutes(1), false);

  @TempDir Path folder;

  static List<String> topologies() {
    return TestSize.first(1, List.of("raft", "basic"));
  }

  @ParameterizedTest
  @MethodSource("topologies")
  @LongForm
  void aKeyAtTheLimitRefusesEachFurtherVersionUntilOneIsDeleted(String topology) throws Exception {
    try (ServedLab lab = new ServedLab(folder, "up " + topology)) {
      lab.ok("s3 mb s3://demo; s3 versioning s3://demo Enabled; s3 put s3://demo/k --text oldest");
      lab.ok("s3 put s3://demo/other --text other");

      assertThat(concurrentPuts(lab.lab.cluster().orElseThrow().client(), MAX_VERSIONS + 50))
          .isEqualTo(MAX_VERSIONS);
      for (String line :
          List.of(
              "s3 put s3://demo/k --text more",
              "s3 put s3://demo/k --text more --multipart",
              "s3 put s3://demo/k --text more --form",
              "s3 cp s3://demo/other s3://demo/k",
              "s3 rm s3://demo/k",
              "s3 rm s3://demo/other s3://demo/k",
              "put --text more /demo/k",
              "cp /demo/other /demo/k",
              "mv --replace /demo/other /demo/k",
              "restore /demo/k",
              "rm -r /demo")) {
        CommandResult refused = lab.lab.run(line, reply -> {});
        assertThat(refused.status()).as(line).isEqualTo(1);
        assertThat(refused.message()).as(line).contains("limit of 1000 older versions");
      }
      assertThat(lab.s3("PUT", "/demo/k", "more").status()).isEqualTo(403);
      assertThat(lab.ok("cat /demo/k --version 1; cat /demo/other")).contains("oldest", "other");

      lab.ok("s3 rm s3://demo/k --version-id ~2");
      lab.ok("s3 put s3://demo/k --text newest");
      assertThat(lab.ok("cat /demo/k --version 1; cat /demo/k")).contains("oldest", "newest");

      lab.ok("policy /demo --versions 999; s3 put s3://demo/k --text 'asked to delete'");
      assertThat(lab.lab.run("cat /demo/k --version 1", reply -> {}).status()).isNotZero();
    }
  }

  /** Returns how many succeeded. */
  private static long concurrentPuts(StoreClient client, int count) throws InterruptedException {
    List<CompletableFuture<Boolean>> puts = new ArrayList<>();
    try (AsyncStore store = new AsyncStore(client, 32)) {
      for (int i = 0; i < count; i++) {
        puts.add(
            store
                .put(InputStream.nullInputStream(), 0, "/demo/k", null, PATIENT, Progress.NONE)
                .handle((file, failure) -> failure == null));
      }
      return puts.stream().filter(CompletableFuture::join).count();
    }
  }
}
