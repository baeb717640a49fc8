package sandstore.gateway.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

final class CopyLimitTest {
  private static final long LARGE = CopyLimit.SMALL_BYTES + 1;

  private final CopyLimit limit = new CopyLimit();

  @Test
  void aThirdLargeCopyWaitsAndASmallOneDoesNot() throws Exception {
    var third = new FutureTask<>(() -> limit.run(LARGE, () -> "third"));
    Thread thread = new Thread(third);
    CopyLimit.Copy<String> second =
        () -> {
          thread.start();
          Awaitility.await().until(() -> thread.getState() == Thread.State.WAITING);
          return limit.run(CopyLimit.SMALL_BYTES, () -> "small");
        };

    assertThat(limit.run(LARGE, () -> limit.run(LARGE, second))).isEqualTo("small");
    assertThat(third.get()).isEqualTo("third");
  }
}
