// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.chaos.invariant.InvariantMonitor.Report;
import sandstore.lab.chaos.invariant.InvariantMonitor.State;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.record.Recording;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.Trace;

/** The recording of a failed trial contains its first violation. */
final class TrialRecordingTest {
  private static final int VERDICT_AT = 100;

  @ParameterizedTest
  @CsvSource({"BROKEN, 500, 500", "BROKEN, 3000, 100", "UNKNOWN, 3000, 3000"})
  void onlyALongTrialWithAViolationIsCutShort(
      State verdict, int events, long lastRecorded, @TempDir Path folder) throws IOException {
    var log = new EventLog(1024, ClusterView.EMPTY);
    Path file = folder.resolve("trial.rec");
    var recording =
        new TrialRecording(OutputFile.replacing(file), log, new PathRedactor(List.of(), List.of()));
    Trace.each(
        new Trace(),
        trace -> {
          trace.up("raft", 3);
          while (log.last() < events) {
            trace.term(1, log.last());
          }
        },
        (event, view) -> {
          log.add(new LabEvent(view.order(), view.order(), event), view);
          State state = view.order() < VERDICT_AT ? State.HOLDS : verdict;
          recording.saveFirstViolation(List.of(new Report("I8", "", state, List.of(), List.of())));
        });
    recording.saveAtEnd();
    assertThat(Recording.read(file).last()).isEqualTo(lastRecorded);
  }
}
