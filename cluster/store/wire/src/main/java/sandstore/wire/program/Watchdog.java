package sandstore.wire.program;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import sandstore.wire.clock.RealTime;

/**
 * A shell process that outlives the lab and kills its remaining processes. It reads the start time
 * of each process itself, so that it can compare times of the same format later. Thread-safe.
 */
@RealTime("processes end also while the clock is stopped")
public final class Watchdog implements AutoCloseable {
  private static final String SCRIPT = "watchdog.sh";
  private static final int PATIENCE_SECONDS = 5;

  private final Process shell;
  private final OutputStream pipe;

  private Watchdog(Process shell) {
    this.shell = shell;
    this.pipe = shell.getOutputStream();
  }

  public static Watchdog start() throws IOException {
    String script =
        Resources.toString(Resources.getResource(Watchdog.class, SCRIPT), StandardCharsets.UTF_8);
    ProcessBuilder builder =
        new ProcessBuilder(
            DetachedCommand.of(List.of("sh", "-c", script, "sandstore-watchdog"), "TERM"));
    builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.redirectError(ProcessBuilder.Redirect.DISCARD);
    return new Watchdog(builder.start());
  }

  /** Registers a process that must not outlive the lab. Takes effect shortly after the call. */
  public void add(long pid) throws IOException {
    send("add " + pid);
  }

  /**
   * Like {@link #add}, for a process that leads a group. The whole group is killed, also after its
   * leader has exited.
   */
  public void addGroup(long pid) throws IOException {
    send("group " + pid);
  }

  /**
   * Registers all processes whose limit on file locks is this unique number, also later ones. It
   * needs {@code /proc}.
   */
  void addMarked(long mark) throws IOException {
    send("marked " + mark);
  }

  /** Forgets an exited process, because the system may reuse its id. */
  public void forget(long pid) throws IOException {
    send("gone " + pid);
  }

  private synchronized void send(String line) throws IOException {
    pipe.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
    pipe.flush();
  }

  /** The watchdog's own process. */
  public ProcessHandle handle() {
    return shell.toHandle();
  }

  /**
   * Ends the watchdog, which kills all processes that are still registered. An interrupt does not
   * shorten that, because a cancelled program needs it most.
   */
  @Override
  public void close() {
    synchronized (this) {
      try {
        pipe.close();
      } catch (IOException ended) {
        // Another process has killed the watchdog.
      }
    }
    boolean interrupted = Thread.interrupted();
    try {
      if (!shell.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
        shell.destroyForcibly();
      }
    } catch (InterruptedException e) {
      interrupted = true; // the shell finishes its work alone
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
