package sandstore.benchmarks.views;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;

class ViewTesterTest {
  @Test
  void framesAndKeysAreMeasured(@TempDir Path home) throws Exception {
    try (Lab lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
        FrameTimer tester = new FrameTimer(lab, "overview")) {
      FrameTimer.Usage before = tester.usage();
      assertThat(tester.firstFrameMillis()).isPositive();
      assertThat(tester.toggleHelp(true)).isPositive();
      assertThat(tester.toggleHelp(false)).isPositive();
      assertThat(tester.perSecondSince(before).bytes()).isPositive();
    }
  }
}
