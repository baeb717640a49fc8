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

  @Test
  void blamesTheMachineOnlyIfTheThreadWaitedForAProcessor() {
    detector.tick(10_000);
    detector.tick(10_599);
    detector.tick(12_199);
    waited += 900;
    detector.tick(13_499);

    assertThat(stalls).containsExactly("1300", "1000 busy");
  }
}
