package sandstore.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PendingDeletionsTest {
  @ParameterizedTest(name = "a deletion every {0} s until {1} s: {2} s")
  @CsvSource({"1, 0, 11, true", "1, 4, 15, true", "10, 30, 41, true", "1, 9999, 300, false"})
  void itWaitsForAQuietPeriod(int every, int until, long expected, boolean quiet) throws Exception {
    AtomicLong seconds = new AtomicLong();
    var deletions =
        new PendingDeletions(
            () -> 1000 - Math.min(seconds.get(), until) / every, seconds::incrementAndGet);

    assertThat(deletions.await()).isEqualTo(quiet);
    assertThat(seconds).hasValue(expected);
  }

  @Test
  void itCountsTheFilesOfAllSubfolders(@TempDir Path home) throws Exception {
    Files.createFile(home.resolve("a"));
    Files.createFile(Files.createDirectories(home.resolve("node1/trash")).resolve("b"));
    Files.createDirectory(home.resolve("empty"));

    assertThat(PendingDeletions.below(home).files().getAsLong()).isEqualTo(2);
  }
}
