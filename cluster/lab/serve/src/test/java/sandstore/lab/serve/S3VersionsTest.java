// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.client.Call;
import sandstore.gateway.s3.VersionPage;
import sandstore.lab.chaos.model.ClusterTarget;
import sandstore.lab.chaos.model.ModelFeatures;
import sandstore.lab.chaos.model.ModelRun;
import sandstore.lab.chaos.model.ModelStep;
import sandstore.lab.chaos.model.RandomSteps;
import sandstore.lab.cluster.Cluster;
import sandstore.proto.Policy;
import sandstore.wire.object.ObjectKeys;

/** Versions and delete markers where S3 meets policies and quotas. */
@Tag("slow")
final class S3VersionsTest {
  private static ServedLab lab;

  @BeforeAll
  static void up(@TempDir Path folder) {
    lab = new ServedLab(folder, "up basic");
  }

  @AfterAll
  static void down() {
    lab.close();
  }

  private static List<VersionPage.Entry> listed(String bucket) throws IOException {
    return VersionPage.parse(
            lab.s3("GET", bucket + VersionPage.query("", 1000), "").body().getBytes(UTF_8))
        .entries();
  }

  private static List<String> ids(String bucket) throws IOException {
    return listed(bucket).stream()
        .map(e -> (e.marker() ? "marker " : "") + e.id().replaceFirst("[0-9]+", "N"))
        .toList();
  }

  @Test
  void anObjectFromBeforeVersioningAnswersToNullAndToItsNumber() throws IOException {
    lab.ok(
        "mkdir -p /nul/sub; policy /nul/sub --versions 2; put --text x /nul/sub/k; put --text x /nul/a");
    String etag =
        lab.ok("put --text old /nul/b; s3 get s3://nul/b")
            .replaceFirst("(?s).*\"([0-9]+)-1\".*", "$1");
    lab.ok("s3 rm s3://nul/a --version-id null; s3 rm s3://nul/sub/k --version-id null");
    assertThat(listed("/nul")).extracting(VersionPage.Entry::key).containsExactly("b");
    lab.ok("policy /nul --versions 2");
    assertThat(lab.s3("GET", "/nul/b", "").head()).contains("x-amz-version-id: null");
    lab.ok("s3 put s3://nul/b --text new");
    assertThat(ids("/nul")).containsExactly("N", "null");
    for (String id : List.of("null", etag)) {
      var answer = lab.s3("GET", "/nul/b?versionId=" + id, "");
      assertThat(answer.body()).isEqualTo("old");
      assertThat(answer.head()).contains("x-amz-version-id: " + id);
      assertThat(lab.s3("GET", "/nul/b?tagging=&versionId=" + id, "").head())
          .contains("x-amz-version-id: " + id);
    }
    assertThat(lab.s3("DELETE", "/nul/b?versionId=null", "").status()).isEqualTo(204);
    assertThat(ids("/nul")).containsExactly("N");
    assertThat(lab.s3("GET", "/nul/b?versionId=null", "").body()).contains("NoSuchVersion");
    assertThat(lab.s3("DELETE", "/nul/none?versionId=null", "").status()).isEqualTo(204);
  }

  @Test
  void aDeletionOfNullTakesWhatAReadOfNullReturns() throws IOException {
    lab.ok("mkdir -p /in/early; put --text old /in/early/j; put --text old /in/early/k");
    lab.ok("policy /in/early --versions 2; mv /in/early /early; put --text new /early/k");
    assertThat(lab.s3("GET", "/early/k?versionId=null", "").body()).isEqualTo("old");

    for (int attempt = 1; attempt <= 2; attempt++) {
      assertThat(lab.s3("DELETE", "/early/k?versionId=null", "").head())
          .contains(" 204 ", "x-amz-version-id: null");
      assertThat(lab.s3("GET", "/early/k?versionId=null", "").body()).contains("NoSuchVersion");
      assertThat(lab.s3("GET", "/early/k", "").body()).isEqualTo("new");
    }
    String object = "<Object><Key>KEY</Key><VersionId>null</VersionId></Object>";
    String list =
        "<Delete>" + object.replace("KEY", "j") + object.replace("KEY", "k") + "</Delete>";
    assertThat(lab.s3("POST", "/early?delete=", list).body())
        .contains("<Deleted>")
        .doesNotContain("<Error>");
    assertThat(listed("/early")).extracting(VersionPage.Entry::key).containsExactly("k");
  }

  @Test
  void aSuspendedBucketReplacesOnlyItsVersionNull() throws IOException {
    lab.ok(
        "s3 mb s3://sus; s3 put s3://sus/k --text 0; s3 versioning s3://sus Enabled; s3 put s3://sus/k --text 1");
    lab.ok("s3 versioning s3://sus Suspended");
    assertThat(lab.s3("GET", "/sus?versioning=", "").body()).contains("Suspended");
    assertThat(lab.ok("policy /sus")).contains("suspended");
    assertThat(lab.s3("PUT", "/sus/k", "", "x-amz-copy-source", "/sus/k?versionId=null").head())
        .doesNotContain("\nx-amz-version-id");
    assertThat(lab.s3("GET", "/sus/k", "").body()).isEqualTo("0");
    lab.ok("s3 put s3://sus/k --text 2");
    assertThat(ids("/sus")).containsExactly("null", "N");
    assertThat(lab.s3("DELETE", "/sus/k", "").head())
        .contains("x-amz-version-id: null", "x-amz-delete-marker: true");
    assertThat(ids("/sus")).containsExactly("marker null", "N");
    lab.ok("s3 rm s3://sus/k --version-id null");
    assertThat(lab.s3("GET", "/sus/k", "").body()).isEqualTo("1");
  }

  @Test
  void markersStackAndRestoreLooksBelowThem() throws IOException {
    lab.ok(
        "mkdir /stack; policy /stack --versions 9; put --text one /stack/k; s3 rm s3://stack/k; s3 rm s3://stack/k; s3 rm s3://stack/none");
    assertThat(ids("/stack")).containsExactly("marker N", "marker N", "N", "marker N");
    lab.ok("restore /stack --all");
    assertThat(ids("/stack")).containsExactly("N", "marker N");
  }

  @Test
  void aMarkerOutlivesItsVersionAndKeepsTheBucket() throws IOException {
    lab.ok(
        "mkdir /mark; policy /mark --versions 9; put --text one /mark/k; rm /mark/k; put --text two /mark/k; rm /mark/k");
    String first = listed("/mark").get(2).id();
    lab.ok("s3 rm s3://mark/k --version-id ~2; s3 rm s3://mark/k --version-id ~1");
    assertThat(lab.s3("GET", "/mark/k", "").status()).isEqualTo(404);
    assertThat(lab.ok("s3 get s3://mark/k --version-id ~2")).startsWith("one");

    lab.ok("s3 rm s3://mark/k --version-id ~2");
    assertThat(lab.ok("s3 ls s3://mark --versions"))
        .isEqualToNormalizingWhitespace("delete marker id " + first + " latest k");
    assertThat(lab.s3("DELETE", "/mark", "").status()).isEqualTo(409);
    lab.ok("s3 rm s3://mark/k --version-id " + first + "; s3 rm s3://mark");
  }

  @Test
  void newMetadataNeedsNoQuotaAndNewTagsKeepTheId() throws IOException {
    lab.ok(
        "mkdir /meta; policy /meta --versions 9; quota /meta --bytes 5; s3 put s3://meta/k --text 12345");
    assertThat(
            lab.s3(
                    "PUT",
                    "/meta/k",
                    "",
                    "x-amz-copy-source",
                    "/meta/k",
                    "x-amz-metadata-directive",
                    "REPLACE")
                .status())
        .isEqualTo(200);
    lab.ok("policy /meta --no-versions");
    List<VersionPage.Entry> before = listed("/meta");
    assertThat(lab.s3("DELETE", "/meta/k?tagging=", "").status()).isEqualTo(204);
    assertThat(listed("/meta")).hasSize(2).isEqualTo(before);
  }

  @Test
  void theModelSendsPartsFormsAndCorsRulesToACluster() throws Exception {
    lab.ok("mkdir /steps");
    Cluster cluster = lab.lab.cluster().orElseThrow();
    int chunkSize = cluster.spec().chunkSize();
    Policy small = Policy.newBuilder().setChunkSize(64 << 10).setVersions(2).build();
    Policy none = Policy.getDefaultInstance();
    cluster.format().require(ObjectKeys.BUCKET_FORMAT);
    try (var store = new ClusterTarget(cluster.client(), Call.DEFAULT, chunkSize)) {
      ModelRun run = new ModelRun(store, "/steps", chunkSize);
      for (ModelStep step :
          List.of(
              new ModelStep(ModelStep.Kind.POLICY, "/steps", "", 0, small),
              new ModelStep(ModelStep.Kind.S3_CORS, "/steps", "", 1, none),
              new ModelStep(ModelStep.Kind.S3_FORM, "/steps/k", "", 0, none),
              new ModelStep(ModelStep.Kind.S3_FORM, "/steps/k", "", 70 << 10, none),
              new ModelStep(ModelStep.Kind.S3_UPLOAD, "/steps/k", "", 200 << 10, none),
              new ModelStep(ModelStep.Kind.S3_CORS_OFF, "/steps", "", 0, none))) {
        assertThat(run.run(step)).as(step.line()).isTrue();
        run.compareChanges();
      }
      assertThat(store.manifest("/steps/k", 3).getChunksList())
          .map(chunk -> chunk.getId().getUpload())
          .hasSize(4)
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void eachStepOfTheModelIsALineOfTheLab() {
    RandomSteps random = new RandomSteps(43, "/model", ModelFeatures.PLAIN);
    List<ModelStep> steps = Stream.generate(random::next).limit(500).toList();
    List<String> script = ModelStep.script("/model", 64 << 10, steps).lines().toList();
    script.subList(2, script.size() - steps.size()).forEach(lab::ok); // up and serve have run
    Set<ModelStep.Kind> open = EnumSet.allOf(ModelStep.Kind.class);
    for (int i = 0; i < steps.size() && !open.isEmpty(); i++) {
      ModelStep step = steps.get(i);
      if (lab.lab.run(step.line(), reply -> {}).status() == 0) {
        open.remove(step.kind());
      }
    }
    assertThat(open).isEmpty();
  }
}
