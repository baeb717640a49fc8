package sandstore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
  private long waited = 5_000;
  private final List<String> stalls = new ArrayList<>();
  private final StallDetector detector =
      new StallDetector(
          300,
          () -> waited,
          e ->
              stalls.add(
                  e.getNodeStalled().getMillis() + (e.getNodeStalled().getBusy() ? " busy" : "")));

  private void tick(long millis) {
    detector.tick(millis);
    detector.sleep(millis);
  }

  @Test
  void blamesTheMachineOnlyIfTheThreadWaitedForAProcessor() {
    tick(10_000);
    tick(10_599);
    tick(12_199);
    waited += 900;
    tick(13_499);

    assertThat(stalls).containsExactly("1300", "1000 busy");
  }
}
