package sandstore.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What a folder and all below it may hold. */
final class QuotaTest {
  @Test
  void whatWouldExceedAQuotaFailsAndSaysWhich() throws Exception {
    Trace.verify("quota-exceeded");
  }

  /** A limit below what is there takes nothing away; it only stops growth. */
  @Test
  void whatIsThereAlreadyStaysAndMayShrinkOrMoveWithin() {
    Trace trace = new Trace();
    trace.run(
        """
        open alice 60000
        mkdir /q
        mkdir /q/d
        put /q/a a 50000
        put /q/b b 50000
        quota /q 1 10
        """);
    assertThat(trace.run("mv /q/a /q/d/a")).doesNotContain("failed");
    assertThat(trace.run("put /q/b c 40000")).doesNotContain("failed");
    assertThat(trace.run("put /q/b d 40001")).contains("QUOTA_EXCEEDED");
    assertThat(trace.run("quota /q - -\nput /q/b e 60000")).doesNotContain("failed");
  }

  @Test
  void aFolderKnowsWhatIsBelowIt() {
    Trace trace = new Trace();
    trace.run(
        """
        open alice 60000
        mkdir -p /a/b
        put /a/b/f a 7
        put /a/g b 5
        mv /a/b /b
        quota / 9 -
        """);
    assertThat(trace.namespace.stat("/").getFilesBelow()).isEqualTo(2);
    assertThat(trace.namespace.stat("/").getBytesBelow()).isEqualTo(12);
    assertThat(trace.namespace.stat("/").getQuota().getFiles()).isEqualTo(9);
    assertThat(trace.namespace.stat("/a").getBytesBelow()).isEqualTo(5);
    assertThat(trace.namespace.recomputeHash()).isEqualTo(trace.namespace.stateHash());
  }
}
