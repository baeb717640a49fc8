package sandstore.lab.process;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Identifies a process, although the system reuses process ids.
 *
 * @param started the system derives it from the boot time, which moves when the clock is set; see
 *     {@link #SLACK}
 */
record ProcessIdentity(long pid, Instant started) {
  /** Two readings of one process's start may differ by less than this. */
  static final Duration SLACK = Duration.ofSeconds(2);

  /** Empty if it has ended, or the system does not say when it started. */
  static Optional<ProcessIdentity> of(ProcessHandle process) {
    Optional<Instant> started = process.info().startInstant();
    return started.map(at -> new ProcessIdentity(process.pid(), at.truncatedTo(ChronoUnit.MILLIS)));
  }

  /** The process, if it still runs. */
  Optional<ProcessHandle> alive() {
    return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(this::same);
  }

  private boolean same(ProcessHandle process) {
    return of(process)
        .filter(now -> Duration.between(started, now.started()).abs().compareTo(SLACK) < 0)
        .isPresent();
  }

  String line() {
    return pid + " " + started.toEpochMilli();
  }

  /** Reads what {@link #line} wrote; empty for a line that was cut short. */
  static Optional<ProcessIdentity> parse(String line) {
    String[] words = line.strip().split(" ");
    if (words.length != 2 || !words[0].matches("[0-9]{1,18}") || !words[1].matches("[0-9]{1,18}")) {
      return Optional.empty();
    }
    Instant started = Instant.ofEpochMilli(Long.parseLong(words[1]));
    return Optional.of(new ProcessIdentity(Long.parseLong(words[0]), started));
  }
}
