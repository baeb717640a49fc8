package sandstore.lab.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Records the running node processes in a file, and kills those that an earlier lab left.
 * Thread-safe.
 *
 * <p>Each line ends with the identity of its home. This lab holds the lock of that identity, so the
 * file's writer has ended. A copy of a home has another identity, and kills nothing.
 */
public final class OrphanReaper {
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  private final LabHome home;
  private final Path file;
  private final Map<Long, ProcessIdentity> recorded = new LinkedHashMap<>();

  public OrphanReaper(LabHome home) {
    this.home = home;
    this.file = home.pidFile();
  }

  /**
   * Ends, by SIGKILL, every recorded process that still runs, and waits until it is gone.
   *
   * @return how many there were
   */
  public synchronized int reap() throws IOException, InterruptedException {
    home.requireInPlace();
    List<ProcessHandle> left = new ArrayList<>();
    if (Files.exists(file)) {
      for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
        String[] parts = line.split(" home=", 2);
        ProcessIdentity.parse(parts[0])
            .flatMap(ProcessIdentity::alive)
            .filter(process -> parts.length == 2 && parts[1].equals(home.identity()))
            .ifPresent(left::add);
      }
    }
    left.forEach(ProcessHandle::destroyForcibly);
    for (ProcessHandle process : left) {
      awaitEnd(process);
    }
    recorded.clear();
    save();
    return left.size();
  }

  private static void awaitEnd(ProcessHandle process) throws IOException, InterruptedException {
    try {
      process.onExit().get(EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      throw new IOException("process " + process.pid() + " does not end by SIGKILL", e);
    }
  }

  /** Records a process, unless it has ended already. */
  public synchronized void started(ProcessHandle process) {
    ProcessIdentity identity = ProcessIdentity.of(process).orElse(null);
    if (identity != null) {
      recorded.put(identity.pid(), identity);
      save();
    }
  }

  public synchronized void ended(long pid) {
    if (recorded.remove(pid) != null) {
      save();
    }
  }

  private void save() {
    if (!home.isInPlace()) {
      return;
    }
    StringBuilder lines = new StringBuilder();
    recorded
        .values()
        .forEach(identity ->
            lines.append(identity.line()).append(" home=").append(home.identity()).append('\n'));

    try {
      LabHome.replaceTransient(file, lines.toString().getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
