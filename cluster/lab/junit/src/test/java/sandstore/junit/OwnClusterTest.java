// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.Sandstore;
import sandstore.wire.DefiniteFailure;

/** Each test has its own cluster, whatever libraries the project has. */
@WithSandstore("up basic")
final class OwnClusterTest {
  private final SandstoreLab lab;

  OwnClusterTest(SandstoreLab lab) {
    this.lab = lab;
    lab.run("mkdir /mine"); // fails in a cluster of an earlier test
  }

  @Test
  void theLabIsNotOnTheClassPath(SandstoreLab parameter) {
    assertThat(parameter).isSameAs(lab);
    assertThat(getClass().getResource("/com/alipay/sofa/jraft/Node.class")).isNull();
    assertThat(getClass().getResource("/sandstore/log/LogFile.class")).isNull();
    assertThat(lab.s3().environment()).containsEntry("AWS_ACCESS_KEY_ID", lab.s3().accessKey());
    assertThat(lab.s3().unanswered()).isZero();
    assertThatThrownBy(() -> lab.run("expect files == 7"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("not true");
  }

  @Test
  void theClientWorksOrNamesTheLibraryThatItNeeds() throws InterruptedException {
    if (Boolean.getBoolean("old.protobuf")) {
      String needed = "com.google.protobuf:protobuf-java 4.";
      assertThatThrownBy(lab::client).hasMessageContaining(needed);
      assertThatThrownBy(lab::requests).hasMessageContaining(needed);
      assertThatThrownBy(Sandstore::builder).hasMessageContaining(needed);
      return;
    }
    lab.client()
        .put(
            new ByteArrayInputStream(new byte[1 << 20]),
            1 << 20,
            "/mine/f",
            null,
            Call.DEFAULT,
            Progress.NONE);
    lab.run("expect files == 1 within 60s; cut client -> node1");
    assertThatThrownBy(() ->
            lab.client().stat("/mine", new Call(Optional.empty(), Duration.ofMillis(300), false)))
        .isInstanceOf(DefiniteFailure.class);
    lab.run("heal");
    assertThat(lab.client().stat("/mine/f", Call.DEFAULT).getInfo().getLength()).isEqualTo(1 << 20);
  }
}
