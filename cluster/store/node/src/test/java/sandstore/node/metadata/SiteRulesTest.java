// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.proto.ExposedFile;
import sandstore.proto.ExposedRequest;
import sandstore.proto.ExposedResponse;
import sandstore.proto.FileHistory;
import sandstore.proto.FileInfo;
import sandstore.proto.Lag;
import sandstore.proto.ManifestRequest;
import sandstore.proto.VersionsRequest;
import sandstore.wire.SiteGroups;

/** node1 and node2 are one site, so a put of one chunk lags until it is placed on node3. */
final class SiteRulesTest {
  private final Trace trace = new Trace();

  @BeforeEach
  void oneSafeFile() {
    run(
        "format 5; sites 1,2 3; open alice 60000; mkdir /a; mkdir /sync; policy /a async; put /a/f a1 10; place a1-0-0 +node3");
  }

  /** Each script ends with a snapshot, from which the next goes on. */
  private String run(String script) {
    String output = trace.run(script.replace(';', '\n'));
    assertThat(trace.namespace.recomputeHash()).isEqualTo(trace.namespace.stateHash());
    trace.namespace = SharingRaceTest.reloaded(trace.namespace);
    return output;
  }

  private List<String> uploads() {
    List<String> all = new ArrayList<>();
    trace.namespace.forEachChunk(chunk -> all.add(Long.toHexString(chunk.name().upload())));
    return all;
  }

  private ExposedResponse withoutSite1() {
    SiteGroups sites = new SiteGroups(trace.operation("drain", "node1").getSitesList());
    return new SiteQueries(trace.namespace, sites)
        .exposed(ExposedRequest.newBuilder().setPath("/").addAlive("node3").build(), 9000)
        .build();
  }

  @Test
  void twoQuickOverwritesKeepTheVersionBeforeBoth() {
    run("at 2000; put /a/f a2 20; at 5000; put /a/f a3 30; put /a/new a4 5");
    assertThat(uploads()).containsExactly("a1", "a3", "a4");
    assertThat(withoutSite1().getLag())
        .isEqualTo(Lag.newBuilder().setChunks(2).setBytes(35).setSeconds(7).build());
    assertThat(withoutSite1().getFilesList())
        .extracting(ExposedFile::getSafeVersion)
        .containsExactly(1L, 0L);
    assertThat(run("safe /a/f; safe /a/new")).contains("committed /a/f 10", "has no safe version");
    assertThat(uploads()).containsExactly("a1", "a3", "a4");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "put /a/f a2 20",
        "put /a/g a2 20; cp /a/g /a/f; rm /a/g",
        "put /a/g a2 20; mv -f /a/g /a/f",
        "put /a/f a2 20; mv /a/f /a/g; mv /a /b"
      })
  void theSafeVersionStaysUntilTheNewOneHasCrossed(String write) {
    run(write);
    assertThat(uploads()).containsExactly("a1", "a2");
    assertThat(withoutSite1().getRestorableFiles()).isOne();
    run("place a2-0-0 +node3");
    assertThat(uploads()).containsExactly("a2");
    assertThat(withoutSite1().getLag()).isEqualTo(Lag.getDefaultInstance());
  }

  @Test
  void aSurveyListsTheSafeVersion() {
    run("put /a/f a2 20");
    List<String> listed = new ArrayList<>();
    FileSurvey.forEach(
        trace.namespace, file -> listed.add(file.getPath() + " " + file.getOlderVersion()));
    assertThat(listed).containsExactly("/a/f 0", "/a/f 1");
  }

  @Test
  void aFileLagsUntilItsLastChunkHasCrossed() {
    run("put /a/f a2,a2,a2,a2 200000; place a2-0-0 +node3");
    assertThat(uploads()).contains("a1");
    run("place a2-3-0 +node3");
    assertThat(uploads()).doesNotContain("a1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rm /a/f", "rm -r /a", "purge /a"})
  void aRemovalTakesTheSafeVersionAlong(String removal) {
    run("put /a/f a2 20;" + removal);
    assertThat(uploads()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "put /sync/f a3 5",
        "cp /a/d/g /sync/f",
        "mv /a/d/g /sync/f",
        "mv /a/d /sync/d",
        "put /a/f a3 10 convert if 5"
      })
  void noLaggingChunkEntersASynchronousFolderOrAConversion(String write) {
    run("mkdir /a/d; put /a/d/g a2 20");
    assertThat(run(write)).contains("failed INSUFFICIENT_REPLICAS", "--async");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "put /a/g a2 20; mv -f /a/g /a/f",
        "put /a/f a3 10; place a3-0-0 +node3; put /a/g a2 20; mv -f /a/g /a/f",
        "policy /a versions=5; put /a/g a3 30; put /a/g a2 20; policy /a versions=0; mv -f /a/g /a/f",
        "policy /a versions=5; rm /a/f; put /a/g a3 10; place a3-0-0 +node3; put /a/g a2 20; mv /a/g /a/f",
        "policy /a versions=5; mkdir /a/d; put /a/d/f a3 10; place a3-0-0 +node3; put /a/d/f a2 20; mkdir /a/e; put /a/e/f a4 40; rm -r /a/e; mv /a/d /a/e; mv -f /a/e/f /a/f"
      })
  void theNumberOfTheSafeVersionNamesNoOtherVersion(String steps) {
    run("format 7;" + steps);
    VersionQueries versions = trace.namespace.versionQueries();
    FileHistory history =
        versions.list(VersionsRequest.newBuilder().setPath("/a/f").build()).getFiles(0);
    long number = history.getSafe().getVersion();
    assertThat(number).isPositive().isLessThan(history.getVersions(0).getInfo().getVersion());
    FileInfo read =
        versions
            .manifest(ManifestRequest.newBuilder().setPath("/a/f").setVersion(number).build())
            .getInfo();
    assertThat(read.getEtag()).isEqualTo(history.getSafe().getEtag());
    assertThat(read.getLength()).isEqualTo(10);
  }

  @ParameterizedTest
  @CsvSource({"6, 1", "7, 2"})
  void anOlderEntryKeepsTheNumberThatItGave(int format, long version) {
    run("format " + format + "; put /a/g a2 20; mv -f /a/g /a/f");
    assertThat(trace.namespace.stat("/a/f").getVersion()).isEqualTo(version);
  }

  @ParameterizedTest
  @CsvSource({"6, false", "7, true"})
  void aLaggingFileReplacesNoFileOfAFolderThatHasBecomeSynchronous(int format, boolean refused) {
    run("format " + format + "; put /a/g a2 20; policy /a no-async");
    assertThat(run("mv -f /a/g /a/f").contains("failed INSUFFICIENT_REPLICAS")).isEqualTo(refused);
  }

  @Test
  void repairKeepsTheLastCopyOfASiteListed() {
    run("sites 1,2,4 3; place a1-0-0 +node4 -node3");
    assertThat(trace.namespace.manifest("/a/f").getChunks(0).getReplicasList())
        .containsExactly("node1", "node2", "node3", "node4");
  }

  @Test
  void aCodeCannotBeAsynchronous() {
    assertThat(run("policy /a code=2+2")).contains("failed BAD_REQUEST");
  }
}
