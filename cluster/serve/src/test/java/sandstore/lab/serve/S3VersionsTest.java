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
import sandstore.gateway.s3.VersionPage;
import sandstore.lab.chaos.model.ModelFeatures;
import sandstore.lab.chaos.model.ModelStep;
import sandstore.lab.chaos.model.RandomSteps;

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

  @Test
  void versionNullIsDeletedOrRefused() throws IOException {
    lab.ok(
        "mkdir -p /nul/sub; policy /nul/sub --versions 2; put --text x /nul/sub/k; put --text x /nul/a; put --text x /nul/b");
    lab.ok("s3 rm s3://nul/a --version-id null; s3 rm s3://nul/sub/k --version-id null");
    assertThat(listed("/nul")).extracting(VersionPage.Entry::key).containsExactly("b");

    lab.ok("policy /nul --versions 2");
    assertThat(lab.s3("DELETE", "/nul/b?versionId=null", "").status()).isEqualTo(400);
    String list = "<Delete><Object><Key>b</Key><VersionId>null</VersionId></Object></Delete>";
    assertThat(lab.s3("POST", "/nul?delete=", list).body())
        .contains("Nothing was deleted")
        .doesNotContain("<Deleted>");
    lab.ok("rm /nul/b");
    assertThat(lab.s3("DELETE", "/nul/b?versionId=null", "").status()).isEqualTo(400);
    assertThat(lab.s3("DELETE", "/nul/none?versionId=null", "").status()).isEqualTo(204);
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
  void eachStepOfTheModelIsALineOfTheLab() {
    RandomSteps random = new RandomSteps(1, "/model", ModelFeatures.ofFormat4(false));
    List<ModelStep> steps = Stream.generate(random::next).limit(500).toList();
    List<String> script = ModelStep.script("/model", steps).lines().toList();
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
