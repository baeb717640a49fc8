// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.RequiredTool;

/** {@code lab run} with real programs. */
@Tag("slow")
@OnProcesses
class RunModeTest {
  @TempDir private Path folder;

  @Test
  void itReportsAHiddenWriteAndKeepsTheEvidence() throws Exception {
    RequiredTool.check(
        new ProcessBuilder("sh", "-c", "curl --help all | grep -q aws-sigv4").start().waitFor()
            == 0,
        "curl is not installed");
    Files.writeString(
        folder.resolve("f.lab"),
        "up basic\ns3 mb s3://demo\ninject drop-answer --count 1\nwait files > 9 within 5m\nkill node1\n");
    String put =
        "curl -s --noproxy '*' --aws-sigv4 aws:amz:us-east-1:s3 -u $AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY -H x-amz-content-sha256:UNSIGNED-PAYLOAD -T f.lab $AWS_ENDPOINT_URL/demo/k";
    LabProcess.Answer answer =
        new LabProcess(folder)
            .run(
                "run",
                "--script",
                "f.lab",
                "--",
                "sh",
                "-c",
                put + " || " + put + "; echo $SANDSTORE_LAB_HOME; exit 9");

    assertThat(answer.status()).isEqualTo(9);
    assertThat(answer.err())
        .contains(
            "2 requests: 1 met an injected fault, 1 failed, 1 retry",
            "1 write took effect",
            "r2 PutObject demo/k",
            "not played from f.lab:4");
    assertThat(Path.of(answer.out().strip())).doesNotExist();
    Path kept = folder.resolve(answer.err().replaceFirst("(?s).*(sandstore-run-[0-9]+).*", "$1"));
    assertThat(kept.resolve("requests.log"))
        .content()
        .contains("it took effect; injected: a dropped answer");
    assertThat(kept.resolve("replay.html")).isNotEmptyFile();
  }

  @Test
  void aWrongScriptStartsNothing() throws Exception {
    Files.writeString(folder.resolve("f.lab"), "wait files > 0\nkil leader");
    LabProcess.Answer answer =
        new LabProcess(folder).run("run", "--script", "f.lab", "--", "touch", "ran");
    assertThat(answer)
        .isEqualTo(
            new LabProcess.Answer(
                2,
                "",
                "lab: f.lab:2: there is no command kil; the command was not started\nlab:   did you mean kill, skip?\n"));
  }
}
