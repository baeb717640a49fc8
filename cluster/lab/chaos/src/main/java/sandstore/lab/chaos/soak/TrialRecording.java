// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.soak;

import java.io.IOException;
import java.util.List;
import org.slf4j.LoggerFactory;
import sandstore.lab.chaos.invariant.InvariantMonitor;
import sandstore.lab.event.EventLog;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.record.RecordingWriter;

/**
 * Saves the events of a failed trial. The lab keeps only its latest events, so at the end of a long
 * trial, the events that led to a violation may be gone. Thread-safe.
 */
final class TrialRecording {
  private final OutputFile file;
  private final PathRedactor paths;
  private final EventLog log;
  private boolean savedViolation;

  TrialRecording(OutputFile file, EventLog log, PathRedactor paths) {
    this.paths = paths;
    this.file = file;
    this.log = log;
  }

  /** Saves the events when the reports contain a broken invariant for the first time. */
  synchronized void saveFirstViolation(List<InvariantMonitor.Report> reports) {
    if (savedViolation
        || reports.stream().noneMatch(report -> report.state() == InvariantMonitor.State.BROKEN)) {
      return;
    }
    try {
      RecordingWriter.save(file, log.snapshot(), paths);
      savedViolation = true;
    } catch (IOException e) {
      // The trial must still heal its faults. If the error remains, saveAtEnd throws it.
      LoggerFactory.getLogger(TrialRecording.class).warn("failed to save {}", file.path(), e);
    }
  }

  /** Saves the events. Only a complete recording replaces that of the first violation. */
  synchronized void saveAtEnd() throws IOException {
    if (!savedViolation || log.first() == 1) {
      RecordingWriter.save(file, log.snapshot(), paths);
    }
  }
}
